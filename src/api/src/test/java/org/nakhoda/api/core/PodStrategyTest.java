package org.nakhoda.api.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.api.catalogue.StrategyHarness.json;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.catalogue.StrategyHarness;
import tools.jackson.databind.node.ObjectNode;

class PodStrategyTest {
    private static final StrategyHarness PODS = StrategyHarness.of("", "v1", "Pod");

    private static String pod(String spec) {
        return "{'metadata':{'name':'web','namespace':'default'},'spec':" + spec + "}";
    }

    private static ObjectNode running(String spec) {
        ObjectNode pod = PODS.created(pod(spec));
        ((ObjectNode) pod.get("spec")).put("nodeName", "n1");
        return pod;
    }

    @Test
    void aMinimalPodGetsKubernetesDefaults() {
        ObjectNode pod = PODS.created(pod("{'containers':[{'name':'a','image':'nginx','ports':[{'containerPort':80}],"
                + "'readinessProbe':{'httpGet':{'port':80}}}],'volumes':[{'name':'v'},{'name':'c','configMap':"
                + "{'name':'c'}}]}"));
        assertThat(pod.get("spec"))
                .isEqualTo(json("{'containers':[{'name':'a','image':'nginx','ports':[{'containerPort':80,"
                        + "'protocol':'TCP'}],'readinessProbe':{'httpGet':{'port':80,'path':'/','scheme':'HTTP'},"
                        + "'timeoutSeconds':1,'periodSeconds':10,'successThreshold':1,'failureThreshold':3},"
                        + "'imagePullPolicy':'Always','terminationMessagePath':'/dev/termination-log',"
                        + "'terminationMessagePolicy':'File','resources':{}}],'volumes':[{'name':'v','emptyDir':{}},"
                        + "{'name':'c','configMap':{'name':'c','defaultMode':420}}],'restartPolicy':'Always',"
                        + "'dnsPolicy':'ClusterFirst','schedulerName':'default-scheduler',"
                        + "'terminationGracePeriodSeconds':30,'securityContext':{},'enableServiceLinks':true}"));
        assertThat(pod.get("status")).isEqualTo(json("{'phase':'Pending','qosClass':'BestEffort'}"));
        assertThat(pod.at("/metadata/generation").asInt()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "nginx, Always",
        "nginx:latest, Always",
        "nginx:1.27, IfNotPresent",
        "registry:5000/nginx, Always",
        "registry:5000/nginx:1, IfNotPresent",
        "nginx@sha256:abcd, IfNotPresent"
    })
    void thePullPolicyFollowsTheTag(String image, String policy) {
        assertThat(ContainerDefaults.pullPolicy(image)).isEqualTo(policy);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'limits':{'cpu':'1','memory':'1Gi'}} | Guaranteed",
                "{'limits':{'cpu':'1','memory':'1Gi'},'requests':{'cpu':'1000m','memory':'1024Mi'}} | Guaranteed",
                "{'limits':{'cpu':'1','memory':'1Gi'},'requests':{'cpu':'500m'}} | Burstable",
                "{'requests':{'memory':'1Mi'}} | Burstable",
                "{} | BestEffort"
            })
    void theQualityOfServiceFollowsTheResources(String resources, String qosClass) {
        ObjectNode pod =
                PODS.created(pod("{'containers':[{'name':'a','image':'i','resources':" + clean(resources) + "}]}"));
        assertThat(pod.at("/status/qosClass").asString()).isEqualTo(qosClass);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {}                          | {'limits':{'cpu':'1'}}   | {}                                                          | Burstable
            {'limits':{'cpu':'3'}}      | {'requests':{'cpu':'1'}} | {'limits':{'cpu':'3'},'requests':{'cpu':'2'}}               | Burstable
            {'limits':{'cpu':'3'}}      | {}                       | {'limits':{'cpu':'3'},'requests':{'cpu':'3'}}               | Burstable
            {'requests':{'cpu':'3'}}    | {'requests':{'cpu':'1'}} | {'requests':{'cpu':'3'}}                                    | Burstable
            {'requests':{'cpu':'3'}}    | {'limits':{'cpu':'1'}}   | {'limits':{'cpu':'3'},'requests':{'cpu':'3'}}               | Burstable
            {'requests':{'cpu':'2'}}    | {'limits':{'cpu':'1','memory':'1Gi'}} | {'limits':{'cpu':'2','memory':'2Gi'},'requests':{'cpu':'2','memory':'2Gi'}} | Guaranteed
            """)
    void pod_level_resources_are_completed_from_the_containers(
            String own, String each, String completed, String qosClass) {
        ObjectNode pod = PODS.created(pod(
                "{'resources':%s,'containers':[{'name':'a','image':'i','resources':%s},{'name':'b','image':'i','resources':%2$s}]}"
                        .formatted(own, each)));

        assertThat(pod.at("/spec/resources")).isEqualTo(json(completed));
        assertThat(pod.at("/status/qosClass").asString()).isEqualTo(qosClass);
    }

    @Test
    void an_empty_projected_source_gets_a_warning() {
        ObjectNode pod = PODS.created(
                pod("{'containers':[{'name':'a','image':'i'}],'volumes':[{'name':'v','projected':{'sources':[{}]}}]}"));

        assertThat(PodWarnings.ofPod(pod)).containsExactly("volume \"v\" (Projected) has no sources provided");
    }

    private static String clean(String text) {
        return text.strip();
    }

    @Test
    void aPodWithoutContainersIsRefusedByItsField() {
        assertThat(PODS.faults(pod("{}"))).containsExactly("spec.containers: Required value");
    }

    @Test
    void restartRulesNeedAPolicyAnActionAndExitCodes() {
        String rule = "{'action':'RestartAllContainers','exitCodes':{'operator':'In','values':[1]}}";

        assertThat(PODS.faults(
                        pod("{'containers':[{'name':'a','image':'i','restartPolicy':'Never','restartPolicyRules':["
                                + rule + "]}]}")))
                .isEmpty();
        assertThat(PODS.faults(pod("{'containers':[{'name':'a','image':'i','restartPolicyRules':["
                        + "{'action':'Stop'},{'action':'Restart','exitCodes':{'values':[1]}}]}]}")))
                .containsExactly(
                        "spec.containers[0].restartPolicy: Required value: must specify restartPolicy when restart rules are used",
                        "spec.containers[0].restartPolicyRules[0].action: Unsupported value: \"Stop\": supported values: \"Restart\", \"RestartAllContainers\"",
                        "spec.containers[0].restartPolicyRules[0].exitCodes: Required value: must be specified",
                        "spec.containers[0].restartPolicyRules[1].exitCodes.operator: Unsupported value: \"\": supported values: \"In\", \"NotIn\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "own | a/b |",
                "own | a/../b | path: Invalid value: \"a/../b\": must not contain '..'",
                "host | a | volumeName: Invalid value: \"host\": referenced volume must be of type emptyDir",
                "none | a | volumeName: Not found: \"none\""
            })
    void aFileOfVariablesLiesInAnEmptyDir(String volume, String path, String fault) {
        String spec =
                "{'volumes':[{'name':'own'},{'name':'host','hostPath':{'path':'/a'}}],'containers':[{'name':'a','image':'i',"
                        + "'env':[{'name':'A','valueFrom':{'fileKeyRef':{'key':'A','volumeName':'%s','path':'%s'}}}]}]}";

        assertThat(PODS.faults(pod(spec.formatted(volume, path))))
                .isEqualTo(
                        fault == null ? List.of() : List.of("spec.containers[0].env[0].valueFrom.fileKeyRef." + fault));
    }

    @Test
    void aPodAsAWholeCoversItsContainers() {
        assertThat(PODS.faults(pod("{'resources':{'requests':{'cpu':'1'},'limits':{'cpu':'2','hugepages-2Mi':'2Mi'}},"
                        + "'containers':[{'name':'a','image':'i','resources':{'requests':{'cpu':'600m'},"
                        + "'limits':{'cpu':'3','hugepages-2Mi':'2Mi'}}},{'name':'b','image':'i','resources':"
                        + "{'requests':{'cpu':'600m'},'limits':{'cpu':'600m','hugepages-2Mi':'2Mi'}}}]}")))
                .containsExactlyInAnyOrder(
                        "spec.resources.requests[cpu]: Invalid value: \"1\": must be greater than or equal to"
                                + " aggregate container requests of 1200m",
                        "spec.resources.requests[hugepages-2Mi]: Invalid value: \"2Mi\": must be greater than or equal"
                                + " to aggregate container requests of 4Mi",
                        "spec.resources.limits[hugepages-2Mi]: Invalid value: \"2Mi\": must be greater than or equal"
                                + " to aggregate container limits of 4Mi",
                        "spec.resources.containers[0][cpu].limits: Invalid value: \"3\": must be less than or equal to"
                                + " pod limits of 2");
    }

    @Test
    void aPodAsAWholeHasTheHugePagesOfItsContainers() {
        ObjectNode pod = PODS.created(pod("{'resources':{'requests':{'cpu':'1'}},'containers':[{'name':'a','image':'i',"
                + "'resources':{'limits':{'hugepages-2Mi':'2Mi'}}}]}"));

        assertThat(pod.at("/spec/resources"))
                .isEqualTo(json("{'requests':{'cpu':'1','hugepages-2Mi':'2Mi'},'limits':{'hugepages-2Mi':'2Mi'}}"));
    }

    @Test
    void everyFaultIsNamedAtOnce() {
        assertThat(PODS.faults("{'metadata':{'name':'No_Good','namespace':'default','labels':{'a b':'c'}},'spec':"
                        + "{'restartPolicy':'Sometimes','containers':[{'name':'a','image':'i','volumeMounts':"
                        + "[{'name':'gone','mountPath':'/x'}],'livenessProbe':{}},{'name':'a','ports':"
                        + "[{'containerPort':70000}]}]}}"))
                .extracting(fault -> fault.substring(0, fault.indexOf(": ")))
                .containsExactlyInAnyOrder(
                        "metadata.name",
                        "metadata.labels",
                        "spec.restartPolicy",
                        "spec.containers[0].volumeMounts[0].name",
                        "spec.containers[0].livenessProbe",
                        "spec.containers[1].name",
                        "spec.containers[1].image",
                        "spec.containers[1].ports[0].containerPort");
    }

    @Test
    void aRequestAboveItsLimitIsRefused() {
        assertThat(PODS.faults(pod("{'containers':[{'name':'a','image':'i','resources':{'requests':{'cpu':'2'},"
                        + "'limits':{'cpu':'1'}}}]}")))
                .containsExactly("spec.containers[0].resources.requests: Invalid value: \"2\": must be less than or "
                        + "equal to cpu limit of 1");
    }

    @Test
    void anImageMayChangeButACommandMayNot() {
        ObjectNode old = running("{'containers':[{'name':'a','image':'i:1'}]}");
        ObjectNode image = old.deepCopy();
        ((ObjectNode) image.at("/spec/containers/0")).put("image", "i:2");
        assertThat(PODS.updateFaults(image, old)).isEmpty();
        assertThat(image.at("/metadata/generation").asInt()).isEqualTo(2);

        ObjectNode command = old.deepCopy();
        ((ObjectNode) command.at("/spec/containers/0")).putArray("command").add("sh");
        assertThat(PODS.updateFaults(command, old)).singleElement().asString().startsWith("spec: Forbidden");
    }

    @Test
    void tolerationsMayBeAddedButNotTaken() {
        ObjectNode old = running(
                "{'containers':[{'name':'a','image':'i:1'}],'tolerations':[{'key':'a'," + "'operator':'Exists'}]}");
        ObjectNode more = old.deepCopy();
        more.withArray("/spec/tolerations").addObject().put("key", "b").put("operator", "Exists");
        assertThat(PODS.updateFaults(more, old)).isEmpty();
        ObjectNode less = old.deepCopy();
        less.withArray("/spec/tolerations").removeAll();
        assertThat(PODS.updateFaults(less, old)).isNotEmpty();
    }

    @Test
    void anUpdateKeepsTheStatusAndAStatusUpdateKeepsTheSpecification() {
        ObjectNode old = running("{'containers':[{'name':'a','image':'i:1'}]}");
        ObjectNode update = old.deepCopy();
        update.putObject("status").put("phase", "Running");
        assertThat(PODS.updated(update, old).at("/status/phase").asString()).isEqualTo("Pending");

        ObjectNode status = json("{'metadata':{'name':'web','namespace':'default','labels':{'seen':'yes'}},"
                + "'status':{'phase':'Running'}}");
        PODS.strategy().prepareForStatusUpdate(status, old, Instant.EPOCH);
        assertThat(status.at("/status/phase").asString()).isEqualTo("Running");
        assertThat(status.get("spec")).isEqualTo(old.get("spec"));
        assertThat(status.at("/metadata/labels/seen").asString()).isEqualTo("yes");
    }

    @Test
    void deletionWaitsOnlyForPodsThatANodeRuns() {
        ObjectNode pending = PODS.created(pod("{'containers':[]}"));
        ObjectNode running = running("{'containers':[]}");
        assertThat(PODS.strategy().gracePeriodSeconds(pending, null)).isZero();
        assertThat(PODS.strategy().gracePeriodSeconds(running, null)).isEqualTo(30);
        assertThat(PODS.strategy().gracePeriodSeconds(running, 5L)).isEqualTo(5);
        assertThat(PODS.strategy().gracePeriodSeconds(running, 0L)).isZero();
    }

    @Test
    void faultsOfATemplateNameTheTemplate() {
        assertThat(StrategyHarness.of("batch", "v1", "Job")
                        .faults("{'metadata':{'name':'j','namespace':'d','uid':'u'},'spec':{'template':{'spec':"
                                + "{'containers':[{'name':'a','image':'i'}]}}}}"))
                .isEqualTo(List.of("spec.template.spec.restartPolicy: Required value: valid values: \"OnFailure\", "
                        + "\"Never\""));
    }
}
