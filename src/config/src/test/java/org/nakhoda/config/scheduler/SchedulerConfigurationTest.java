package org.nakhoda.config.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.config.settings.InvalidSettingsException;

class SchedulerConfigurationTest {
    private static SchedulerConfiguration parse(String rest) {
        return SchedulerConfiguration.parse(
                "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n" + rest);
    }

    @Test
    void a_file_that_says_nothing_or_only_what_is_for_kubernetes_own_process_is_the_default() {
        assertThat(parse("leaderElection: {leaderElect: true}\nclientConnection: {kubeconfig: /x}"))
                .isEqualTo(SchedulerConfiguration.DEFAULT);
        assertThat(SchedulerConfiguration.DEFAULT.profiles().get(0).at(ExtensionPoint.SCORE))
                .containsEntry(DefaultPlugin.TAINT_TOLERATION, 3)
                .containsEntry(DefaultPlugin.POD_TOPOLOGY_SPREAD, 2)
                .doesNotContainKey(DefaultPlugin.NODE_PORTS);
    }

    @Test
    void what_one_point_says_goes_before_what_is_said_of_all() {
        ProfileConfiguration profile = parse("""
                        profiles:
                        - plugins:
                            multiPoint: {disabled: [{name: NodePorts}, {name: EBSLimits}], enabled: [{name: NodeAffinity, weight: 9}]}
                            filter: {enabled: [{name: VolumeZone}]}
                            score: {disabled: [{name: TaintToleration}], enabled: [{name: ImageLocality, weight: 5}]}
                        """).profiles().get(0);

        assertThat(profile.at(ExtensionPoint.FILTER).keySet())
                .startsWith(DefaultPlugin.VOLUME_ZONE, DefaultPlugin.NODE_UNSCHEDULABLE)
                .contains(DefaultPlugin.TAINT_TOLERATION)
                .doesNotContain(DefaultPlugin.NODE_PORTS);
        assertThat(profile.at(ExtensionPoint.SCORE))
                .containsEntry(DefaultPlugin.NODE_AFFINITY, 9)
                .containsEntry(DefaultPlugin.IMAGE_LOCALITY, 5)
                .doesNotContainKey(DefaultPlugin.TAINT_TOLERATION);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            profile: [] | profile: unknown field; supported fields: apiVersion
            profiles: none | profiles: must be a list
            profiles: [{}, {schedulerName: a}] | profiles[0].schedulerName: must be a string
            profiles: [{schedulerName: a}, {schedulerName: a}] | profiles[1].schedulerName: another profile has this name
            percentageOfNodesToScore: 101 | percentageOfNodesToScore: must be an integer from 0 to 100
            profiles: [{plugins: {score: {enabled: [{name: Coscheduling}]}}}] | enabled[0].name: "Coscheduling" must be one of SchedulingGates
            profiles: [{plugins: {score: {enabled: [{name: NodePorts}]}}}] | score.enabled: NodePorts does not implement this extension point
            profiles: [{plugins: {multiPoint: {disabled: [{name: '*'}]}}}] | plugins.bind: its plugin cannot be disabled
            profiles: [{pluginConfig: [{name: NodePorts, args: {a: 1}}]}] | pluginConfig[0].args: NodePorts takes no arguments
            profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: Most}}}]}] | type: "Most" must be one of
            profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: RequestedToCapacityRatio}}}]}] | shape: must have at least one point
            profiles: [{pluginConfig: [{name: NodeAffinity, args: {addedAffinity: {required: {}}}}]}] | addedAffinity.required: unknown field
            profiles: [{pluginConfig: [{name: PodTopologySpread, args: {defaultConstraints: [{maxSkew: 1}]}}]}] | needs defaultingType: List
            profiles: [{pluginConfig: [{name: PodTopologySpread, args: {defaultingType: List, defaultConstraints: [{maxSkew: 1}]}}]}] | defaultConstraints[0].topologyKey: Required
            extenders: [{urlPrefix: 'localhost:80'}] | extenders[0].urlPrefix: must be a URL
            extenders: [{urlPrefix: 'http://a', httpTimeout: soon}] | extenders[0].httpTimeout: must be a duration
            extenders: [{urlPrefix: 'http://a', bindVerb: b}, {urlPrefix: 'http://b', bindVerb: b}] | only one extender may have a bindVerb
            extenders: [{urlPrefix: 'https://a', tlsConfig: {caFile: /none}}] | tlsConfig.caFile: must be a file
            profiles: [ | line
            """)
    void a_fault_is_named_by_its_field(String file, String fault) {
        assertThatThrownBy(() -> parse(file))
                .isInstanceOf(InvalidSettingsException.class)
                .hasMessageContaining("scheduler-config: ")
                .hasMessageContaining(fault);
    }
}
