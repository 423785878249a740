package org.nakhoda.client.informer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.queue.ObjectName;

class LabelSetIndexTest {
    private static final Map<String, String> WEB = Map.of("app", "web");
    private static final Map<String, String> DB = Map.of("app", "db");
    private static final ObjectName A = new ObjectName("team", "a");
    private static final ObjectName B = new ObjectName("team", "b");

    private final LabelSetIndex<Map<String, String>> index = new LabelSetIndex<>(Function.identity());

    @Test
    void a_query_tests_each_distinct_set_of_its_namespace_once() {
        index.change(A, null, WEB);
        index.change(B, null, WEB);
        index.change(new ObjectName("other", "c"), null, DB);
        List<Map<String, String>> tested = new ArrayList<>();

        assertThat(index.names("team", tested::add)).containsExactlyInAnyOrder(A, B);
        assertThat(tested).containsExactly(WEB);
    }

    @Test
    void a_relabelled_object_moves_and_a_deleted_one_leaves_no_set_behind() {
        index.change(A, null, WEB);
        index.change(B, null, WEB);
        index.change(A, WEB, DB);

        assertThat(index.names("team", WEB::equals)).containsExactly(B);
        assertThat(index.names("team", DB::equals)).containsExactly(A);

        index.change(A, DB, null);
        List<Map<String, String>> tested = new ArrayList<>();
        assertThat(index.names("team", tested::add)).containsExactly(B);
        assertThat(tested).containsExactly(WEB);
    }
}
