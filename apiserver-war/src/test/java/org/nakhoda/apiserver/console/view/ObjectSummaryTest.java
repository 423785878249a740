package org.nakhoda.apiserver.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.meta.GroupResource;

class ObjectSummaryTest {

    private static ObjectSummary facts(String resource, String fields) {
        GroupResource known = WellKnownKinds.stored(BuiltinCatalogue.instance()).keySet().stream()
                .filter(one -> one.resource().equals(resource))
                .findFirst()
                .orElseThrow();
        return ObjectSummary.of(known, Yaml.parse("{metadata: {name: it, namespace: ns}, " + fields + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pods | spec: {nodeName: w, serviceAccountName: me, volumes: [{name: v, ephemeral: {}}]} | persistentvolumeclaims/ns/it-v serviceaccounts/ns/me nodes/w
            pods | spec: {volumes: [{secret: {secretName: s, optional: true}}, {configMap: {name: c}}]} | configmaps/ns/c secrets/ns/s? serviceaccounts/ns/default
            deployments | spec: {template: {spec: {volumes: [{name: v, ephemeral: {}}]}}} | serviceaccounts/ns/default
            cronjobs | spec: {jobTemplate: {spec: {template: {spec: {imagePullSecrets: [{name: s}]}}}}} | secrets/ns/s serviceaccounts/ns/default
            ingresses | spec: {tls: [{secretName: s}, {}], rules: [{http: {paths: [{backend: {service: {name: a}}}]}}]} | services/ns/a secrets/ns/s
            persistentvolumeclaims | spec: {volumeName: v} | persistentvolumes/v
            persistentvolumes | spec: {claimRef: {namespace: m, name: c}} | persistentvolumeclaims/m/c?
            persistentvolumes | spec: {} | ''
            """)
    void an_object_names_what_it_uses(String resource, String fields, String expected) {
        assertThat(facts(resource, fields).links().stream()
                        .map(link -> link.key() + (link.optional() ? "?" : ""))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            services | spec: {selector: {app: web}} | app=web
            services | spec: {} | null
            networkpolicies | spec: {} | ''
            poddisruptionbudgets | spec: {} | null
            poddisruptionbudgets | spec: {selector: {}} | ''
            jobs | spec: {selector: {matchExpressions: [{key: a, operator: In, values: [x]}]}} | a in (x)
            cronjobs | spec: {} | null
            persistentvolumeclaims | spec: {selector: {matchLabels: {of: volumes}}} | null
            """)
    void an_object_selects_pods_as_its_kind_does(String resource, String fields, String expected) {
        assertThat(String.valueOf(facts(resource, fields).selector())).isEqualTo(expected);
    }

    @Test
    void a_pod_that_has_ended_asks_for_nothing() {
        String spec = "spec: {containers: [{resources: {requests: {cpu: 1500m}}}]}, ";

        assertThat(facts("pods", spec + "status: {phase: Running}").cpu()).isEqualTo(1500);
        assertThat(facts("pods", spec + "status: {phase: Succeeded}").cpu()).isZero();
    }

    @Test
    void words_fit_names_before_addresses_and_images() {
        ResourceType pods =
                BuiltinCatalogue.instance().storage(WellKnownKinds.PODS).orElseThrow();
        ToIntFunction<String> fit = words -> new SearchMatcher(List.of(words.split(" ", -1)), pods)
                .of("shop", "My-web", Map.of("app", "Front"), () -> List.of("nginx:1", "10.0.0.12"));

        assertThat(Stream.of("my-web", "my", "web", "eb", "shop", "nginx")
                        .map(fit::applyAsInt)
                        .toList())
                .isSorted()
                .doesNotHaveDuplicates()
                .doesNotContain(SearchMatcher.NONE);
        assertThat(fit.applyAsInt("10.0.0.12")).isLessThan(fit.applyAsInt("10.0.0.1"));
        assertThat(List.of("po web", "pod/my", "shop/web", "app=front", "app="))
                .allMatch(words -> fit.applyAsInt(words) != SearchMatcher.NONE);
        assertThat(List.of("svc web", "other/web", "app=back", "web db"))
                .allMatch(words -> fit.applyAsInt(words) == SearchMatcher.NONE);
    }
}
