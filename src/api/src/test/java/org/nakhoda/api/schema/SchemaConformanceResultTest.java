package org.nakhoda.api.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.node.ObjectNode;

class SchemaConformanceResultTest {
    private static final Schema POD = BuiltinSchemas.of("io.k8s.api.core.v1.Pod");
    private static final Schema SECRET = BuiltinSchemas.of("io.k8s.api.core.v1.Secret");

    private static ObjectNode json(String text) {
        return (ObjectNode) Json.parse(text.replace('\'', '"'));
    }

    @Test
    void unknownFieldsAreRemovedAndNamedByTheirPath() {
        ObjectNode pod = json("{'spec':{'foo':1,'containers':[{'name':'a','bar':{}},{'name':'b'}]}}");
        SchemaConformanceResult conformance = SchemaConformanceResult.check(POD, pod);
        assertThat(conformance.readable()).isTrue();
        assertThat(conformance.unknownFields()).containsExactly("spec.foo", "spec.containers[0].bar");
        assertThat(pod)
                .isEqualTo(json("{'spec':{'containers':[{'name':'a','resources':{}},{'name':'b','resources':{}}]},"
                        + "'metadata':{},'status':{}}"));
    }

    @Test
    void wrongTypesAreFaultsThatSayWhereAndWhatWasExpected() {
        ObjectNode pod = json("{'metadata':{'labels':{'a':1}},'spec':{'hostNetwork':'yes','containers':{},"
                + "'terminationGracePeriodSeconds':1.5}}");
        assertThat(SchemaConformanceResult.check(POD, pod).faults())
                .extracting(SchemaConformanceResult.Fault::toString)
                .containsExactlyInAnyOrder(
                        "metadata.labels.a: expected a string, found 1",
                        "spec.hostNetwork: expected a boolean, found \"yes\"",
                        "spec.containers: expected a list, found an object",
                        "spec.terminationGracePeriodSeconds: expected a 64-bit integer, found 1.5");
    }

    @Test
    void numbersMustFitTheirWidth() {
        ObjectNode pod = json("{'spec':{'priority':2147483648,'activeDeadlineSeconds':2147483648}}");
        assertThat(SchemaConformanceResult.check(POD, pod).faults())
                .extracting(SchemaConformanceResult.Fault::field)
                .containsExactly("spec.priority");
    }

    @Test
    void nullsCountAsAbsentAndAsEmptyValuesWithinMaps() {
        ObjectNode pod = json("{'metadata':{'creationTimestamp':null,'labels':{'a':null}},'status':null}");
        assertThat(SchemaConformanceResult.check(POD, pod).readable()).isTrue();
        assertThat(pod).isEqualTo(json("{'metadata':{'labels':{'a':''}},'spec':{'containers':[]},'status':{}}"));
    }

    @Test
    void amountsTakeTheirCanonicalNotation() {
        ObjectNode pod = json("{'spec':{'containers':[{'name':'a','resources':{'limits':{'cpu':0.5,'memory':'1024Mi'},"
                + "'requests':{'cpu':2}}}]}}");
        assertThat(SchemaConformanceResult.check(POD, pod).readable()).isTrue();
        assertThat(pod.at("/spec/containers/0/resources"))
                .isEqualTo(json("{'limits':{'cpu':'500m','memory':'1Gi'},'requests':{'cpu':'2'}}"));
    }

    @Test
    void whatIsNoAmountNoTimeOrNoBase64IsRefused() {
        assertThat(SchemaConformanceResult.check(
                                POD, json("{'spec':{'containers':[{'resources':{'limits':{'cpu':'much'}}}]}}"))
                        .faults())
                .singleElement()
                .extracting(SchemaConformanceResult.Fault::field)
                .isEqualTo("spec.containers[0].resources.limits.cpu");
        assertThat(SchemaConformanceResult.check(POD, json("{'status':{'startTime':'yesterday'}}"))
                        .readable())
                .isFalse();
        assertThat(SchemaConformanceResult.check(SECRET, json("{'data':{'a':'not base64!'}}"))
                        .readable())
                .isFalse();
        assertThat(SchemaConformanceResult.check(SECRET, json("{'data':{'a':'aGVsbG8='}}"))
                        .readable())
                .isTrue();
    }

    @Test
    void recursiveAndFreeFormSchemasAreWalked() {
        Schema revision = BuiltinSchemas.of("io.k8s.api.apps.v1.ControllerRevision");
        ObjectNode object = json("{'data':{'anything':[1,{'goes':true}]},'revision':3}");
        assertThat(SchemaConformanceResult.check(revision, object))
                .isEqualTo(new SchemaConformanceResult(List.of(), List.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "2026-12-21T05:16:15Z, 2026-12-21T05:16:15Z",
        "2026-12-21T07:16:15+02:00, 2026-12-21T05:16:15Z",
        "2026-12-31T23:30:00.999-01:00, 2027-01-01T00:30:00Z",
        "2026-12-21T05:16:15-00:00, 2026-12-21T05:16:15Z"
    })
    void timesAreKeptInUtcToTheSecond(String sent, String kept) {
        ObjectNode pod = json("{'status':{'startTime':'" + sent + "'}}");

        assertThat(SchemaConformanceResult.check(POD, pod).readable()).isTrue();
        assertThat(pod.at("/status/startTime").asString()).isEqualTo(kept);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2024-01-01T00:00Z", "+999999999-12-31T23:59:59Z", "2026-12-21 05:16:15Z", "2026-12-21T05:16:15",
                "2026-12-21t05:16:15z", "2026-12-21T23:59:60Z", "2026-02-30T00:00:00Z", "2026-12-21T05:16:15+0000",
                "9999-12-31T23:59:59-01:00", ""
            })
    void whatNoClientCouldReadAgainIsNoTime(String sent) {
        assertThat(SchemaConformanceResult.check(POD, json("{'status':{'startTime':'" + sent + "'}}"))
                        .readable())
                .isFalse();
    }

    @Test
    void someTimesHaveMicroseconds() {
        Schema lease = BuiltinSchemas.of("io.k8s.api.coordination.v1.Lease");
        ObjectNode renewed = json("{'spec':{'renewTime':'2026-12-21T07:16:14.718052+02:00'}}");

        assertThat(SchemaConformanceResult.check(lease, renewed).readable()).isTrue();
        assertThat(renewed.at("/spec/renewTime").asString()).isEqualTo("2026-12-21T05:16:14.718052Z");
        assertThat(SchemaConformanceResult.check(lease, json("{'spec':{'renewTime':'2026-12-21T05:16:14Z'}}"))
                        .readable())
                .isFalse();
    }

    @Test
    void bytesAreThoseThatWereSent() {
        for (String sent : List.of("p@ssw0rd", "aGVsbG8", "aGVs*G8=", "====")) {
            assertThat(SchemaConformanceResult.check(SECRET, json("{'data':{'a':'" + sent + "'}}"))
                            .readable())
                    .as(sent)
                    .isFalse();
        }
        ObjectNode broken = json("{'data':{'a':'aGVs\\nbG8=\\n'}}");
        assertThat(SchemaConformanceResult.check(SECRET, broken).readable()).isTrue();
        assertThat(broken.at("/data/a").asString()).isEqualTo("aGVsbG8=");
    }

    @Test
    void numbersBeyondAllBoundsAreFaults() {
        Schema deployment = BuiltinSchemas.of("io.k8s.api.apps.v1.Deployment");
        assertThat(SchemaConformanceResult.check(deployment, json("{'spec':{'minReadySeconds':99999999999999999999}}"))
                        .faults())
                .singleElement()
                .extracting(SchemaConformanceResult.Fault::field)
                .isEqualTo("spec.minReadySeconds");
    }
}
