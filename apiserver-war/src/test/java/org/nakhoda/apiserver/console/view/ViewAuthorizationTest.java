package org.nakhoda.apiserver.console.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.SampleApplication.each;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.SampleApplication;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import tools.jackson.databind.JsonNode;

/** Views tell nothing that their caller could not have listed. */
@Timeout(120)
class ViewAuthorizationTest {
    private static final String VIEWS = "/nakhoda/views/";
    private static final String PODS = "rows?version=v1&resource=pods";
    private static final String DEPLOYMENT = "related?group=apps&version=v1&resource=deployments&name=web";

    private final TestClient admin = SharedApiServer.admin();

    @AutoClose
    private final SampleApplication shop = new SampleApplication();

    @Test
    void who_has_one_namespace_sees_nothing_of_another() {
        try (SampleApplication other = new SampleApplication()) {
            seesNothingOf(other);
        }
    }

    private void seesNothingOf(SampleApplication other) {
        TestClient user = shop.reader("{apiGroups: ['*'], resources: ['*'], verbs: [get, list]}");
        // what was worked out for somebody else is no way in
        List.of(PODS, "overview", "search?q=web")
                .forEach(view -> admin.get(VIEWS + view).expect(200));

        assertThat(user.get(VIEWS + "access").expect(200))
                .hasToString("{\"everywhere\":false,\"namespaces\":[\"" + shop.namespace + "\"]}");
        assertThat(admin.get(VIEWS + "access").expect(200).path("namespaces"))
                .extracting(JsonNode::asString)
                .contains(shop.namespace, other.namespace);
        assertThat(user.get(VIEWS + PODS).expect(200).path("total").asInt()).isEqualTo(2);
        assertThat(each(user.get(VIEWS + "search?q=web").expect(200).path("items"), "namespace"))
                .hasSize(4)
                .containsOnly(shop.namespace);
        JsonNode overview = user.get(VIEWS + "overview").expect(200);
        assertThat(overview.at("/counts/pods/failing").asInt()).isEqualTo(1);
        assertThat(overview.path("counts").has("nodes")).isFalse();
        assertThat(overview.path("nodes")).isEmpty();
        assertThat(each(overview.path("namespaces"), "name")).containsExactly(shop.namespace);
        assertThat(each(overview.path("problems"), "namespace")).containsOnly(shop.namespace);
        assertThat(each(
                        user.get(shop.view("related?version=v1&resource=pods&name=web-2"))
                                .expect(200)
                                .path("related"),
                        "how"))
                .contains("service")
                .doesNotContain("node");

        assertThat(user.get(other.view("overview")).expect(200))
                .hasToString("{\"counts\":{},\"nodes\":[],\"namespaces\":[],\"problems\":[]}");
        user.get(other.view(PODS)).refused(403, "Forbidden", "cannot list resource \"pods\"", other.namespace);
        user.get(other.view(DEPLOYMENT)).refused(403, "Forbidden", "cannot get resource \"deployments\"");
        user.get(other.view(DEPLOYMENT + "-is-not-there")).refused(403, "Forbidden");
        // a kind without namespaces is not opened by naming one's own
        user.get(shop.view("rows?version=v1&resource=nodes")).refused(403, "Forbidden", "cluster scope");
        user.get(shop.view("related?version=v1&resource=nodes&name=any")).refused(403, "Forbidden", "cluster scope");
        user.get(shop.view("related?version=v1&resource=namespaces&name=" + other.namespace))
                .refused(403, "Forbidden");
        user.get(shop.view("rows?group=nakhoda.org&version=v1&resource=masters"))
                .refused(403, "Forbidden", "masters");
    }

    @Test
    void who_may_read_one_kind_learns_nothing_of_the_others() {
        TestClient user = shop.reader("{apiGroups: [apps], resources: [deployments], verbs: [get, list]}");

        assertThat(user.get(shop.view(DEPLOYMENT)).expect(200).toString())
                .contains("\"reason\":\"0/2 ready\"", "\"owned\":[],\"moreOwned\":0,\"related\":[]");
        assertThat(each(
                        user.get(VIEWS + "search?q=" + shop.namespace)
                                .expect(200)
                                .path("items"),
                        "kind"))
                .containsExactly("Deployment");
        assertThat(user.get(VIEWS + "overview").expect(200).path("counts").propertyNames())
                .containsExactly("deployments");
        user.get(VIEWS + PODS).refused(403, "Forbidden", "cannot list resource \"pods\"");
    }

    @Test
    void who_has_no_right_is_told_so_and_who_is_unknown_may_not_ask() {
        TestClient nobody =
                SharedApiServer.client(new UserInfo("nobody", "", Set.of(UserInfo.GROUP_AUTHENTICATED), Map.of()));

        assertThat(nobody.get(VIEWS + "access").expect(200)).hasToString("{\"everywhere\":false,\"namespaces\":[]}");
        assertThat(nobody.get(VIEWS + "search?q=web").expect(200).path("items")).isEmpty();
        SharedApiServer.client(UserInfo.anonymous()).get(VIEWS + "access").refused(403, "Forbidden");
    }

    @Test
    void nothing_of_a_secrets_data_is_shown_or_can_be_searched_for() {
        String encoded = Base64.getEncoder()
                .encodeToString(SampleApplication.PASSWORD.getBytes(StandardCharsets.UTF_8))
                .replace("=", "");
        String secrets = "rows?version=v1&resource=secrets";
        for (String view : List.of(
                secrets,
                "search?q=" + shop.namespace + "/keys",
                "related?version=v1&resource=secrets&name=keys",
                DEPLOYMENT)) {
            assertThat(admin.get(shop.view(view)).expect(200).toString())
                    .contains("\"name\":")
                    .doesNotContain(SampleApplication.PASSWORD, encoded, "password");
        }
        for (String word : List.of(SampleApplication.PASSWORD, encoded)) {
            assertThat(admin.get(shop.view(secrets + "&q=" + word)).expect(200).path("rows"))
                    .isEmpty();
            assertThat(admin.get(VIEWS + "search?q=" + word).expect(200).path("items"))
                    .isEmpty();
        }
    }
}
