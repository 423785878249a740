package org.nakhoda.api.apps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.api.catalogue.StrategyHarness.json;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.catalogue.StrategyHarness;
import tools.jackson.databind.node.ObjectNode;

class WorkloadStrategiesTest {
    private static final StrategyHarness DEPLOYMENTS = StrategyHarness.of("apps", "v1", "Deployment");
    private static final String TEMPLATE =
            "'template':{'metadata':{'labels':{'app':'web'}},'spec':{'containers':[{'name':'a','image':'i:1'}]}}";

    private static String deployment(String fields) {
        return "{'metadata':{'name':'web','namespace':'default'},'spec':{'selector':{'matchLabels':{'app':'web'}},"
                + TEMPLATE + fields + "}}";
    }

    @Test
    void aMinimalDeploymentGetsKubernetesDefaults() {
        ObjectNode spec = (ObjectNode) DEPLOYMENTS.created(deployment("")).get("spec");
        ObjectNode template = (ObjectNode) spec.remove("template");
        assertThat(spec)
                .isEqualTo(json("{'selector':{'matchLabels':{'app':'web'}},'replicas':1,'revisionHistoryLimit':10,"
                        + "'progressDeadlineSeconds':600,'strategy':{'type':'RollingUpdate','rollingUpdate':"
                        + "{'maxUnavailable':'25%','maxSurge':'25%'}}}"));
        assertThat(template.at("/spec/restartPolicy").asString()).isEqualTo("Always");
        assertThat(template.at("/spec").has("enableServiceLinks")).isFalse();
    }

    @Test
    void theSelectorMustMatchTheTemplateAndStay() {
        assertThat(DEPLOYMENTS.faults(deployment("").replaceFirst("'app':'web'", "'app':'other'")))
                .singleElement()
                .asString()
                .startsWith("spec.template.metadata.labels: Invalid value: {\"app\":\"web\"}");
        ObjectNode old = DEPLOYMENTS.created(deployment(""));
        ObjectNode update = DEPLOYMENTS.created(deployment("").replace("'app':'web'", "'app':'other'"));
        assertThat(DEPLOYMENTS.updateFaults(update, old))
                .singleElement()
                .asString()
                .endsWith("field is immutable");
    }

    @Test
    void aRollOutThatCannotMoveIsRefused() {
        assertThat(DEPLOYMENTS.faults(deployment(",'strategy':{'rollingUpdate':{'maxSurge':0,'maxUnavailable':'0%'}}")))
                .containsExactly("spec.strategy.rollingUpdate.maxUnavailable: Invalid value: \"0%\": may not be 0 when "
                        + "`maxSurge` is 0");
    }

    @Test
    void theGenerationCountsChangesOfTheSpecificationOnly() {
        ObjectNode old = DEPLOYMENTS.created(deployment(""));
        ObjectNode labelled = old.deepCopy();
        labelled.withObject("/metadata/labels").put("a", "b");
        assertThat(DEPLOYMENTS.updated(labelled, old).at("/metadata/generation").asInt())
                .isEqualTo(1);
        ObjectNode scaled = old.deepCopy();
        scaled.withObject("/spec").put("replicas", 5);
        assertThat(DEPLOYMENTS.updated(scaled, old).at("/metadata/generation").asInt())
                .isEqualTo(2);
    }

    /** Its controller copies them to the current ReplicaSet, and tells by the generation that it has. */
    @Test
    void aDeploymentsGenerationCountsItsAnnotationsToo() {
        ObjectNode old = DEPLOYMENTS.created(deployment(""));
        ObjectNode annotated = old.deepCopy();
        annotated.withObject("/metadata/annotations").put("kubernetes.io/change-cause", "a new image");
        assertThat(DEPLOYMENTS
                        .updated(annotated, old)
                        .at("/metadata/generation")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void onlyFewFieldsOfAStatefulSetMayChange() {
        StrategyHarness sets = StrategyHarness.of("apps", "v1", "StatefulSet");
        ObjectNode old = sets.created(deployment(",'serviceName':'a'"));
        ObjectNode scaled = old.deepCopy();
        scaled.withObject("/spec").put("replicas", 3);
        assertThat(sets.updateFaults(scaled, old)).isEmpty();
        ObjectNode moved = old.deepCopy();
        moved.withObject("/spec").put("serviceName", "b");
        assertThat(sets.updateFaults(moved, old))
                .singleElement()
                .asString()
                .startsWith("spec.serviceName: Invalid value");
    }

    @Test
    void thePodsOfAStatefulSetHaveVolumesOfItsClaimsAndHostNamesOfTheirOwn() {
        StrategyHarness sets = StrategyHarness.of("apps", "v1", "StatefulSet");
        String claims = ",'volumeClaimTemplates':[{'metadata':{'name':'data'},'spec':{'accessModes':['ReadWriteOnce'],"
                + "'resources':{'requests':{'storage':'1Gi'}}}}]";
        String mounting = deployment(claims)
                .replace(
                        "'image':'i:1'",
                        "'image':'i:1','volumeMounts':[{'name':'data',"
                                + "'mountPath':'/data'},{'name':'other','mountPath':'/other'}]");
        assertThat(sets.faults(mounting))
                .containsExactly("spec.template.spec.containers[0].volumeMounts[1].name: Not found: \"other\"");
        assertThat(sets.faults(
                        deployment("").replace("'spec':{'containers'", "'spec':{'hostname':'Not_One','containers'")))
                .isEmpty();
        assertThat(sets.faults(deployment(claims.replace("'accessModes':['ReadWriteOnce'],", ""))))
                .containsExactly(
                        "spec.volumeClaimTemplates[0].spec.accessModes: Required value: at least 1 access mode is"
                                + " required");
    }

    @Test
    void eachFaultOfANewStatefulSetIsToldOnce() {
        StrategyHarness sets = StrategyHarness.of("apps", "v1", "StatefulSet");
        assertThat(sets.faults(deployment("").replace("'name':'web'", "'name':'web','finalizers':['hold']")))
                .singleElement()
                .asString()
                .startsWith("metadata.finalizers");
    }

    @Test
    void theNumberOfADaemonSetsTemplateOutlivesAStatusUpdateThatLeavesItOut() {
        StrategyHarness sets = StrategyHarness.of("apps", "v1", "DaemonSet");
        ObjectNode old = sets.created(deployment(""));
        ObjectNode update = json("{'metadata':{'name':'web'},'status':{'numberReady':1}}");
        sets.strategy().setDefaults(update);
        sets.strategy().prepareForStatusUpdate(update, old, Instant.EPOCH);
        assertThat(update.at("/metadata/annotations").toString())
                .isEqualTo("{\"deprecated.daemonset.template.generation\":\"1\"}");
        assertThat(update.at("/status/numberReady").asInt()).isEqualTo(1);
    }

    @Test
    void columnsCountReplicas() {
        ObjectNode deployment = json("{'spec':{'replicas':3},'status':{'readyReplicas':2,'updatedReplicas':1}}");
        assertThat(DEPLOYMENTS.cell("Ready", deployment)).isEqualTo("2/3");
        assertThat(DEPLOYMENTS.cell("Up-to-date", deployment)).isEqualTo("1");
        assertThat(DEPLOYMENTS.cell("Available", deployment)).isEqualTo("0");
    }
}
