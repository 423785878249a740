package org.nakhoda.apiserver.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.meta.GroupResource;

class HealthEvaluatorTest {

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            pods | status: {phase: Pending} | busy Pending
            pods | status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]} | failing Unschedulable
            pods | status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: SchedulingGated}]} | busy SchedulingGated
            pods | status: {phase: Pending, containerStatuses: [{state: {waiting: {reason: ContainerCreating}}}]} | busy ContainerCreating
            pods | status: {phase: Pending, containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]} | failing ImagePullBackOff
            pods | status: {phase: Pending, conditions: [{type: Initialized, status: 'False'}]} | busy Initializing
            pods | status: {phase: Pending, initContainerStatuses: [{state: {terminated: {exitCode: 1}}}]} | failing Init:Error
            pods | spec: {containers: [{}, {}]}, status: {phase: Running, containerStatuses: [{ready: true}, {}]} | busy 1/2 ready
            pods | status: {phase: Running, conditions: [{type: Ready, status: 'False', reason: ReadinessGatesNotReady}]} | busy ReadinessGatesNotReady
            pods | status: {phase: Running, containerStatuses: [{state: {terminated: {exitCode: 137, reason: OOMKilled}}}]} | failing OOMKilled
            pods | status: {phase: Running, containerStatuses: [{state: {running: {}}, lastState: {terminated: {exitCode: 3}}}]} | failing Error
            pods | status: {phase: Running, conditions: [{type: Ready, status: 'True'}]} | ok
            pods | status: {phase: Succeeded} | idle Completed
            pods | status: {phase: Failed, reason: Evicted, containerStatuses: [{state: {terminated: {exitCode: 137}}}]} | failing Evicted
            pods | status: {phase: Failed, containerStatuses: [{state: {terminated: {exitCode: 2}}}]} | failing Error
            pods | metadata: {deletionTimestamp: x}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]} | busy Terminating
            deployments.apps | spec: {replicas: 2}, status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2} | ok
            deployments.apps | spec: {replicas: 3}, status: {replicas: 3, updatedReplicas: 3, readyReplicas: 2} | busy 2/3 ready
            deployments.apps | spec: {replicas: 2}, status: {replicas: 3, updatedReplicas: 1, readyReplicas: 2} | busy Rolling
            deployments.apps | spec: {replicas: 1}, status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2} | busy ScalingDown
            deployments.apps | metadata: {generation: 2}, status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 1} | busy Rolling
            deployments.apps | spec: {paused: true}, status: {replicas: 1, readyReplicas: 1} | idle Paused
            deployments.apps | spec: {replicas: 0} | idle ScaledToZero
            deployments.apps | status: {conditions: [{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded}]} | failing ProgressDeadlineExceeded
            deployments.apps | metadata: {generation: 1}, status: {conditions: [{type: Progressing, status: 'False'}]} | busy 0/1 ready
            replicasets.apps | status: {conditions: [{type: ReplicaFailure, status: 'True', reason: FailedCreate}]} | failing FailedCreate
            statefulsets.apps | spec: {replicas: 2}, status: {replicas: 2, updatedReplicas: 1, readyReplicas: 2} | busy Rolling
            statefulsets.apps | spec: {replicas: 2, updateStrategy: {rollingUpdate: {partition: 1}}}, status: {replicas: 2, updatedReplicas: 1, readyReplicas: 2} | ok
            statefulsets.apps | spec: {updateStrategy: {type: OnDelete}}, status: {replicas: 1, readyReplicas: 1} | ok
            daemonsets.apps | status: {desiredNumberScheduled: 0} | idle NoNodes
            daemonsets.apps | status: {desiredNumberScheduled: 2, numberReady: 1} | busy 1/2 ready
            daemonsets.apps | status: {desiredNumberScheduled: 2, currentNumberScheduled: 2, numberReady: 2} | busy Rolling
            daemonsets.apps | status: {desiredNumberScheduled: 2, currentNumberScheduled: 2, updatedNumberScheduled: 2, numberReady: 2} | ok
            jobs.batch | status: {active: 1, ready: 1} | ok
            jobs.batch | status: {failed: 1} | busy Retrying
            jobs.batch | spec: {suspend: true} | idle Suspended
            jobs.batch | status: {failed: 1, conditions: [{type: Complete, status: 'True'}]} | idle Completed
            jobs.batch | status: {conditions: [{type: Failed, status: 'True', reason: BackoffLimitExceeded}]} | failing BackoffLimitExceeded
            cronjobs.batch | status: {} | ok
            cronjobs.batch | status: {lastScheduleTime: '2026-01-02T00:00:00Z', lastSuccessfulTime: '2026-01-02T00:00:00Z'} | ok
            cronjobs.batch | status: {lastScheduleTime: '2026-01-02T00:00:00Z', lastSuccessfulTime: '2026-01-01T00:00:09Z'} | failing LastRunFailed
            cronjobs.batch | status: {lastScheduleTime: '2026-01-02T00:00:00Z', active: [{}]} | ok
            nodes | status: {} | busy Pending
            nodes | spec: {unschedulable: true}, status: {conditions: [{type: Ready, status: Unknown}]} | failing NotReady
            nodes | spec: {unschedulable: true}, status: {conditions: [{type: Ready, status: 'True'}]} | idle Cordoned
            nodes | status: {conditions: [{type: Ready, status: 'True'}, {type: DiskPressure, status: 'True'}]} | failing DiskPressure
            persistentvolumeclaims | status: {phase: Pending} | busy Pending
            persistentvolumeclaims | status: {phase: Lost} | failing Lost
            persistentvolumes | status: {phase: Released} | idle Released
            services | spec: {type: ClusterIP} | none
            services | spec: {type: LoadBalancer} | busy Pending
            events | type: Warning, reason: BackOff | failing BackOff
            horizontalpodautoscalers.autoscaling | status: {conditions: [{type: ScalingActive, status: 'False', reason: ScalingDisabled}]} | idle ScalingDisabled
            horizontalpodautoscalers.autoscaling | status: {conditions: [{type: ScalingActive, status: 'False', reason: FailedGetResourceMetric}]} | failing FailedGetResourceMetric
            poddisruptionbudgets.policy | status: {currentHealthy: 1, desiredHealthy: 2} | failing 1/2 healthy
            certificatesigningrequests.certificates.k8s.io | status: {conditions: [{type: Denied, status: 'True'}]} | failing Denied
            customresourcedefinitions.apiextensions.k8s.io | status: {conditions: [{type: NamesAccepted, status: 'False', reason: KindConflict}]} | failing KindConflict
            masters.nakhoda.org | status: {role: Follower, trouble: silent} | failing Trouble
            configmaps | data: {} | none
            cakes.test | status: {conditions: [{type: Available, status: 'True'}]} | ok
            cakes.test | status: {conditions: [{type: Ready, status: 'False'}]} | failing NotReady
            cakes.test | status: {conditions: [{type: Ready, status: Unknown, reason: Baking}]} | busy Baking
            cakes.test | status: {conditions: [{type: Ready, status: 'False', reason: Raw}, {type: Reconciling, status: 'True'}]} | busy Raw
            cakes.test | status: {conditions: [{type: Ready, status: 'True'}, {type: Degraded, status: 'True'}]} | failing Degraded
            cakes.test | metadata: {generation: 2}, status: {conditions: [{type: Ready, status: 'True', observedGeneration: 1}]} | busy Reconciling
            cakes.test | spec: {suspend: true}, status: {conditions: [{type: Ready, status: 'False'}]} | idle Suspended
            cakes.test | spec: [1], status: {conditions: [7, null, {type: [Ready]}]} | none
            cakes.test | spec: {suspend: {}}, status: {observedGeneration: soon, conditions: [{type: Ready, status: 'True'}]} | ok
            cakes.test | status: {observedGeneration: 123456789012345678901234567890, conditions: [{type: Ready, status: 'True'}]} | ok
            pods.test | status: {phase: Failed} | none
            """)
    void health_is_told_by_the_object(String resource, String object, String expected) {
        String[] names = (resource + ".").split("\\.", 2);
        HealthStatus verdict = HealthEvaluator.of(
                new GroupResource(names[1].replaceFirst("\\.$", ""), names[0]), Yaml.parse("{" + object + "}"));

        assertThat((verdict.health().word() + " " + verdict.reason()).strip()).isEqualTo(expected);
    }
}
