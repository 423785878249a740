package org.nakhoda.apiserver.console.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.apiserver.testing.SampleApplication.each;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.apiserver.testing.SampleApplication;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.host.join.CaCertHash;
import tools.jackson.databind.JsonNode;

/** What the console is told of an application that is half broken. */
@Timeout(120)
class ViewsTest {
    private static final String PODS = "rows?version=v1&resource=pods";
    private static final String DEPLOYMENT = "related?group=apps&version=v1&resource=deployments&name=web";

    private final TestClient admin = SharedApiServer.admin();

    @AutoClose
    private final SampleApplication shop = new SampleApplication();

    private JsonNode view(String nameAndQuery) {
        return admin.get(shop.view(nameAndQuery)).expect(200);
    }

    private List<String> names(String query) {
        return each(view(PODS + query).path("rows"), "name");
    }

    @Test
    void rows_have_the_columns_and_cells_of_kubectl_and_a_health() {
        JsonNode page = view(PODS + "&sort=Restarts&order=desc");
        JsonNode table = admin.get(shop.core("pods"), "application/json;as=Table;v=v1;g=meta.k8s.io")
                .expect(200);

        assertThat(page.path("columns")).isEqualTo(table.path("columnDefinitions"));
        assertThat(each(page.path("rows"), "name", "health", "reason"))
                .containsExactly("web-10 failing CrashLoopBackOff", "web-2 ok");
        assertThat(page.at("/rows/0/cells").toString())
                .matches("\\[\"web-10\",\"0/1\",\"CrashLoopBackOff\",\"5\",\"\\d+s\",\"<none>\",\"" + shop.namespace
                        + "\",.*");
        assertThat(page.path("counts")).hasToString("{\"ok\":1,\"busy\":0,\"failing\":1,\"idle\":0}");
    }

    @Test
    void rows_are_filtered_sorted_and_paged_and_follow_changes() {
        assertThat(names("")).containsExactly("web-2", "web-10");
        assertThat(names("&sort=Health")).containsExactly("web-10", "web-2");
        assertThat(names("&sort=Ready&offset=1&limit=1")).containsExactly("web-2");
        assertThat(names("&offset=7")).isEmpty();
        assertThat(names("&q=APP%3Dweb+crashloop")).containsExactly("web-10");
        assertThat(names("&labelSelector=app%3Ddb")).isEmpty();
        assertThat(names("&fieldSelector=metadata.name%3Dweb-2")).containsExactly("web-2");
        JsonNode failing = view(PODS + "&health=failing");
        assertThat(List.of(
                        failing.path("total").asInt(), failing.path("matching").asInt()))
                .containsExactly(2, 1);

        shop.runs("web-10");
        assertThat(names("&health=failing")).isEmpty();
        admin.delete(shop.core("pods/web-2?gracePeriodSeconds=0")).expect(200);
        assertThat(names("")).containsExactly("web-10");
    }

    @Test
    void a_workload_that_waits_for_a_failing_pod_fails_with_its_reason() {
        String deployments = "rows?group=apps&version=v1&resource=deployments";
        assertThat(each(view(deployments).path("rows"), "health", "reason"))
                .containsExactly("failing CrashLoopBackOff");
        shop.runs("web-10");
        assertThat(each(view(deployments).path("rows"), "health", "reason")).containsExactly("busy 0/2 ready");
    }

    @Test
    void a_custom_kind_has_rows_in_each_version_and_is_found_and_related() {
        String group = shop.namespace + ".views.test";
        String version = """
                {name: %s, served: true, storage: %s, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}},
                  additionalPrinterColumns: [{name: Size, type: string, jsonPath: .spec.size}, {name: Baked, type: date, jsonPath: .spec.baked}]}""";
        String definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
        shop.make(
                definitions,
                "{metadata: {name: cakes.%s}, spec: {group: %1$s, scope: Namespaced, names: {plural: cakes, kind: Cake}, versions: [%s, %s]}}"
                        .formatted(group, version.formatted("v1", true), version.formatted("v2", false)));
        String cakes = shop.in("/apis/" + group + "/v1", "cakes");
        String cake = "{apiVersion: " + group + "/v1, kind: Cake, metadata: {name: %s}, spec: {size: %s, baked: '%s'},"
                + " status: {conditions: [{type: Ready, status: '%s', reason: Burnt}]}}";
        JsonNode large = shop.make(cakes, cake.formatted("large", "1Gi", "2020-01-01T00:00:00Z", "False"));
        shop.make(cakes, cake.formatted("small", "900Mi", "2020-01-01T00:00:01Z", "True"));
        shop.make(shop.core("configmaps"), "{metadata: {name: recipe, " + SampleApplication.owner(large) + "}}");

        for (String asked : List.of("&version=v1&sort=Size", "&version=v2&sort=Baked")) {
            assertThat(each(
                            view("rows?resource=cakes&group=" + group + asked).path("rows"),
                            "name",
                            "health",
                            "reason"))
                    .containsExactly("small ok", "large failing Burnt");
        }
        assertThat(each(view("search?q=cake+" + shop.namespace + "/large").path("items"), "apiVersion", "health"))
                .containsExactly(group + "/v1 failing");
        assertThat(each(
                        view("related?version=v1&resource=configmaps&name=recipe")
                                .path("owners"),
                        "kind",
                        "name"))
                .containsExactly("Cake large");
    }

    @Test
    void every_kind_that_can_be_listed_has_rows() {
        for (ResourceType type : BuiltinCatalogue.instance().all()) {
            if (type.verbs().contains("list")) {
                JsonNode page = admin.get("/nakhoda/views/rows?limit=3&group=%s&version=%s&resource=%s"
                                .formatted(
                                        type.group(),
                                        type.version(),
                                        type.resource().resource()))
                        .expect(200);
                assertThat(page.path("rows"))
                        .as("%s", type)
                        .allMatch(row ->
                                row.path("cells").size() == page.path("columns").size());
            }
        }
        assertThat(each(
                        view("rows?group=nakhoda.org&version=v1&resource=masters")
                                .path("rows"),
                        "health"))
                .containsExactly("ok");
    }

    @Test
    void the_overview_counts_and_names_what_is_wrong() {
        shop.make("/api/v1/nodes", """
                {metadata: {name: %s}, status: {allocatable: {cpu: '2', memory: 1Gi},
                  conditions: [{type: Ready, status: Unknown, message: silent}]}}""".formatted(shop.namespace));
        JsonNode overview = view("overview");

        assertThat(overview.at("/counts/pods")).hasToString("{\"ok\":1,\"busy\":0,\"failing\":1,\"idle\":0}");
        assertThat(overview.path("counts")).hasSize(8);
        assertThat(overview.path("nodes")).contains(Json.parse("""
                        {"name": "%s", "health": "failing", "reason": "NotReady", "pods": {"ok": 1, "busy": 0, "failing": 1, "idle": 0},
                         "cpu": {"allocatable": 2.0, "requested": 0.5}, "memory": {"allocatable": 1073741824, "requested": 2097152}}""".formatted(shop.namespace)));
        assertThat(each(overview.path("namespaces"), "name", "more")).containsExactly(shop.namespace + " 0");
        assertThat(each(overview.at("/namespaces/0/workloads"), "kind", "name", "health"))
                .containsExactly("Deployment web failing");
        assertThat(each(overview.path("problems"), "kind", "name", "message"))
                .containsSubsequence("Node " + shop.namespace + " silent", "Deployment web again", "Pod web-10 again")
                .noneMatch(problem -> problem.startsWith("ReplicaSet") || problem.contains("web-2"));
    }

    @Test
    void search_finds_by_name_kind_label_and_image_and_workloads_first() {
        String own = "search?q=" + shop.namespace;
        assertThat(each(view(own + "/web").path("items"), "kind", "name", "health"))
                .containsExactly(
                        "Deployment web failing", "Pod web-2 ok", "Pod web-10 failing", "ReplicaSet web-r failing");
        assertThat(each(view(own + "/+svc+fro").path("items"), "name")).containsExactly("front");
        assertThat(each(view(own + "/+app%3Dweb").path("items"), "name")).containsExactly("web-2", "web-10");
        JsonNode byImage = view("search?limit=1&q=registry.test/" + shop.namespace + ":1");
        assertThat(each(byImage.path("items"), "kind")).containsExactly("Deployment");
        assertThat(byImage.path("more").asBoolean()).isTrue();
        assertThat(view("search?q=+").path("items")).isEmpty();
    }

    @Test
    void an_object_is_related_to_what_it_owns_uses_and_is_selected_by() {
        String networking = "/apis/networking.k8s.io/v1";
        shop.make(shop.in(networking, "networkpolicies"), "{metadata: {name: all}, spec: {podSelector: {}}}");
        shop.make(
                shop.in(networking, "ingresses"),
                "{metadata: {name: door}, spec: {defaultBackend: {service: {name: front, port: {number: 80}}}}}");
        shop.make(
                shop.in("/apis/policy/v1", "poddisruptionbudgets"),
                "{metadata: {name: one}, spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}");
        shop.make(
                shop.in("/apis/autoscaling/v2", "horizontalpodautoscalers"),
                "{metadata: {name: up}, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}");

        JsonNode deployment = view(DEPLOYMENT);
        assertThat(deployment.path("podSelector").asString()).isEqualTo("app=web");
        assertThat(each(deployment.path("owned"), "name")).containsExactly("web-r", "web-10", "web-2");
        assertThat(deployment.at("/owned/1/owner")).isEqualTo(deployment.at("/owned/0/uid"));
        assertThat(each(deployment.path("related"), "how", "name"))
                .containsExactlyInAnyOrder(
                        "config absent",
                        "config keys",
                        "account default",
                        "service front",
                        "ingress door",
                        "policy all",
                        "budget one",
                        "scaler up");
        assertThat(each(deployment.path("related"), "name", "health", "reason", "uid"))
                .first()
                .isEqualTo("absent failing NotFound");

        JsonNode pod = view("related?version=v1&resource=pods&name=web-2");
        assertThat(each(pod.path("owners"), "name")).containsExactly("web-r", "web");
        assertThat(each(pod.path("related"), "how", "name")).contains("scaler up", "node " + shop.namespace);
        assertThat(pod.path("podSelector").isNull()).isTrue();
        assertThat(each(view("related?version=v1&resource=services&name=front").path("related"), "how", "name"))
                .containsExactlyInAnyOrder("user web", "ingress door");
        assertThat(each(view("related?version=v1&resource=secrets&name=keys").path("related"), "how", "kind"))
                .containsExactly("user Deployment");
    }

    @Test
    void owners_that_lead_in_a_circle_or_nowhere_end() {
        JsonNode hen = shop.make(shop.core("configmaps"), "{metadata: {name: hen}}");
        JsonNode egg =
                shop.make(shop.core("configmaps"), "{metadata: {name: egg, " + SampleApplication.owner(hen) + "}}");
        admin.merge(shop.core("configmaps/hen"), "{metadata: {" + SampleApplication.owner(egg) + "}}")
                .expect(200);
        String ofEgg = "related?version=v1&resource=configmaps&name=egg";

        assertThat(each(view(ofEgg).path("owners"), "name")).containsExactly("hen");
        assertThat(each(view(ofEgg).path("owned"), "name")).containsExactly("hen");
        admin.delete(shop.core("configmaps/hen")).expect(200);
        assertThat(each(view(ofEgg).path("owners"), "name", "reason")).containsExactly("hen NotFound");
    }

    @Test
    void what_a_joining_machine_needs_is_told_to_those_who_may_list_masters() throws Exception {
        JsonNode masters = view("masters");

        assertThat(masters.path("caHash").asString())
                .isEqualTo(CaCertHash.of(Pem.certificate(
                                Files.readString(SharedApiServer.pki().resolve("ca.crt"))))
                        .toString());
        assertThat(masters.path("server").asString()).startsWith("https://");
        assertThat(masters.path("encryption"))
                .hasToString("{\"configured\":[],\"needed\":[],\"rewriting\":false,\"lack\":\"\"}");
        assertThat(admin.get("/apis/nakhoda.org/v1/masters/"
                                + masters.path("self").asString())
                        .expect(200)
                        .at("/status/role")
                        .asString())
                .isEqualTo("Alone");
        shop.reader("{apiGroups: ['*'], resources: ['*'], verbs: ['*']}")
                .get(shop.view("masters"))
                .refused(403, "Forbidden");
    }

    @Test
    void bad_input_is_refused_by_its_name() {
        Map.ofEntries(
                        Map.entry("rows?version=v1", "resource: is required"),
                        Map.entry("rows?resource=pods", "version: is required"),
                        Map.entry("rows?version=v1&resource=pods/log", "resource: \"pods/log\""),
                        Map.entry(PODS + "&limit=501", "limit: \"501\" is not valid: must be an integer from 0 to 500"),
                        Map.entry(PODS + "&offset=-1", "offset: "),
                        Map.entry(PODS + "&offset=99999999999999999999", "offset: "),
                        Map.entry(PODS + "&order=up", "order: "),
                        Map.entry(PODS + "&health=sick", "health: "),
                        Map.entry(
                                PODS + "&sort=Colour&watch=true",
                                "sort: there is no column \"Colour\": must be one of Name, Ready"),
                        Map.entry(PODS + "&labelSelector=a%3D%3D%3D", "unable to parse"),
                        Map.entry(PODS + "&fieldSelector=colour%3Dred", "colour"),
                        Map.entry("search?q=" + "x".repeat(1001), "q: may be at most"),
                        Map.entry("related?version=v1&resource=pods", "name: is required"))
                .forEach((asked, words) -> admin.get(shop.view(asked)).refused(400, "BadRequest", words));
        admin.get(shop.view("rows?version=v1&resource=pots")).refused(404, "NotFound", "no resource pots");
        admin.get(shop.view("rows?group=no.test&version=v1&resource=pods")).refused(404, "NotFound", "pods.no.test");
        admin.get(shop.view("related?version=v1&resource=pods&name=none")).refused(404, "NotFound", "\"none\"");
        admin.get(shop.view("columns")).refused(404, "NotFound", "overview");
        admin.post(shop.view("overview"), "{}").refused(405, "MethodNotAllowed");
    }
}
