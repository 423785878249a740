package org.nakhoda.apiserver.admission.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.apiserver.admission.AdmissionPlugin.Operation;
import org.nakhoda.apiserver.admission.AllocatingWriteHook.Reservation;
import org.nakhoda.apiserver.memory.MemoryStore;
import org.nakhoda.apiserver.security.authn.UserInfo;
import tools.jackson.databind.node.ObjectNode;

class ResourceQuotaAdmissionTest {
    private static final UserInfo ADMIN = new UserInfo("admin", "", Set.of(UserInfo.GROUP_MASTERS), Map.of());
    private static final String QUOTA =
            "{\"metadata\":{\"namespace\":\"shop\",\"name\":\"q\"},\"spec\":{\"hard\":{\"pods\":\"5\"}}}";

    private final MemoryStore store = new MemoryStore();
    private final ResourceQuotaAdmission admission =
            new ResourceQuotaAdmission(store, BuiltinCatalogue.instance(), Clock.systemUTC());

    @Test
    void onlyTheControllersQuestionWaitsForWritesThatAreOnTheirWay() {
        store.put("", "resourcequotas", QUOTA.replace('"', '\''));
        Reservation pod = admission.reserve(request(
                Operation.CREATE, "pods", "", "{\"metadata\":{\"name\":\"p\"},\"spec\":{\"containers\":[]}}", false));

        AdmissionRequest question = request(Operation.UPDATE, "resourcequotas", "status", QUOTA, true);
        assertThat(admission.handles(question)).isTrue();
        assertThatThrownBy(() -> admission.reserve(question)).hasMessageContaining("please try again");
        assertThat(admission.handles(request(Operation.UPDATE, "resourcequotas", "status", QUOTA, false)))
                .isFalse();

        pod.committed();
        assertThat(admission.reserve(question)).isEqualTo(Reservation.NONE);
    }

    private static AdmissionRequest request(
            Operation operation, String resource, String subresource, String object, boolean dryRun) {
        return new AdmissionRequest(
                operation,
                BuiltinCatalogue.instance()
                        .storage(GroupResource.core(resource))
                        .orElseThrow(),
                "shop",
                resource.equals("pods") ? "p" : "q",
                subresource,
                (ObjectNode) Json.parse(object),
                operation == Operation.UPDATE ? (ObjectNode) Json.parse(object) : null,
                ADMIN,
                dryRun);
    }
}
