package org.nakhoda.controllers.job;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.SuccessPolicyRule;
import java.util.List;
import java.util.Optional;

/** What a Job's {@code successPolicy} calls enough: the first rule that is met ends the Job well. */
final class SuccessPolicyMatcher {
    private SuccessPolicyMatcher() {}

    static Optional<JobFinishReason> met(Job job, CompletionIndexSet completed) {
        if (job.getSpec().getSuccessPolicy() == null || completed.size() == 0) {
            return Optional.empty();
        }
        List<SuccessPolicyRule> rules = job.getSpec().getSuccessPolicy().getRules();
        for (int i = 0; i < rules.size(); i++) {
            if (isMet(rules.get(i), completed, job.getSpec().getCompletions())) {
                return Optional.of(new JobFinishReason(true, "SuccessPolicy", "Matched rules at index " + i));
            }
        }
        return Optional.empty();
    }

    private static boolean isMet(SuccessPolicyRule rule, CompletionIndexSet completed, int completions) {
        CompletionIndexSet named = rule.getSucceededIndexes() == null
                ? CompletionIndexSet.parse("0-" + (completions - 1), completions)
                : CompletionIndexSet.parse(rule.getSucceededIndexes(), completions);
        int wanted = rule.getSucceededCount() == null ? named.size() : rule.getSucceededCount();
        return completed.and(named).size() >= wanted;
    }
}
