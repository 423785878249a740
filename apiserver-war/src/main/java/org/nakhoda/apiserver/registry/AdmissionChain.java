package org.nakhoda.apiserver.registry;

import io.prometheus.metrics.core.metrics.Histogram;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.nakhoda.apiserver.admission.AdmissionContext;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.apiserver.admission.AdmissionPlugin.Operation;
import org.nakhoda.apiserver.admission.AllocatingWriteHook;
import org.nakhoda.apiserver.admission.AllocatingWriteHook.Reservation;
import org.nakhoda.apiserver.admission.ObjectKind;
import org.nakhoda.client.metrics.MetricRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/** The admission steps in their order: those that change an object, and those that may refuse it. */
final class AdmissionChain implements AdmissionInvoker {
    private static final Logger LOG = LoggerFactory.getLogger(AdmissionChain.class);

    private final List<AdmissionPlugin> steps;
    private final List<AllocatingWriteHook> hooks;

    private final Optional<Histogram> durations;

    /** For requests that store nothing, which are not timed. */
    AdmissionChain(List<AdmissionPlugin> steps) {
        this(steps, List.of(), Optional.empty());
    }

    AdmissionChain(List<AdmissionPlugin> steps, List<AllocatingWriteHook> hooks, MetricRegistry metrics) {
        this(
                steps,
                hooks,
                Optional.of(metrics.histogram(
                        "apiserver_admission_step_admission_duration_seconds",
                        "Duration of all admission plugins of one type in seconds.",
                        new double[] {0.005, 0.025, 0.1, 0.5, 1, 2.5},
                        "type",
                        "operation",
                        "rejected")));
    }

    private AdmissionChain(
            List<AdmissionPlugin> steps, List<AllocatingWriteHook> hooks, Optional<Histogram> durations) {
        this.durations = durations;
        this.steps = List.copyOf(steps);
        this.hooks = List.copyOf(hooks);
    }

    static AdmissionRequest request(
            Operation operation, RequestContext call, String name, ObjectNode object, ObjectNode old) {
        return request(
                operation,
                call,
                name,
                object,
                old,
                call.options().dryRun(),
                new AdmissionContext(
                        call.target().verb(), null, () -> call.options().object(operation), call.audit()));
    }

    /** Of a subresource whose body is of a kind of its own. */
    static AdmissionRequest request(
            Operation operation, RequestContext call, ObjectKind body, ObjectNode object, ObjectNode old) {
        return request(
                operation,
                call,
                call.name(),
                object,
                old,
                call.options().dryRun(),
                new AdmissionContext(
                        call.target().verb(), body, () -> call.options().object(operation), call.audit()));
    }

    static AdmissionRequest deletion(RequestContext call, ObjectNode old, DeleteOptions options) {
        return request(
                Operation.DELETE,
                call,
                call.name(),
                null,
                old,
                options.dryRun(),
                new AdmissionContext(call.target().verb(), null, options::object, call.audit()));
    }

    private static AdmissionRequest request(
            Operation operation,
            RequestContext call,
            String name,
            ObjectNode object,
            ObjectNode old,
            boolean dryRun,
            AdmissionContext context) {
        return new AdmissionRequest(
                operation,
                call.type(),
                call.namespace(),
                name,
                call.target().subresource(),
                object,
                old,
                call.user(),
                dryRun,
                call.warnings(),
                context);
    }

    /** Both halves, of a request that stores nothing itself. */
    void ask(AdmissionRequest request) {
        mutate(request);
        validate(request);
    }

    /** Runs the steps once more if a webhook or a policy changed the object. */
    @Override
    public void mutate(AdmissionRequest request) {
        timed("admit", request, this::runMutations);
    }

    private void runMutations(AdmissionRequest request) {
        do {
            for (AdmissionPlugin step : steps) {
                if (step.handles(request)) {
                    step.mutate(request);
                }
            }
        } while (request.context().reinvocation().begin());
    }

    @Override
    public void validate(AdmissionRequest request) {
        timed("validate", request, this::runValidations);
    }

    private void timed(String type, AdmissionRequest request, Consumer<AdmissionRequest> step) {
        long began = System.nanoTime();
        String rejected = "true";
        try {
            step.accept(request);
            rejected = "false";
        } finally {
            if (durations.isPresent()) {
                durations
                        .get()
                        .labelValues(type, request.operation().name(), rejected)
                        .observe(MetricRegistry.secondsSince(began));
            }
        }
    }

    private void runValidations(AdmissionRequest request) {
        for (AdmissionPlugin step : steps) {
            if (step.handles(request)) {
                step.validate(request);
            }
        }
        note(request);
    }

    private static void note(AdmissionRequest request) {
        if (!request.context().annotations().isEmpty() && LOG.isInfoEnabled()) {
            LOG.info(
                    "{} {}/{} by {}: {}",
                    request.operation(),
                    request.type().resource(),
                    request.name(),
                    request.user().name(),
                    request.context().annotations());
        }
    }

    /** The last thing before the object is encoded: gives out what is unique, and counts what is bounded. */
    Reservation reserve(AdmissionRequest request) {
        Reservation all = Reservation.NONE;
        for (AllocatingWriteHook hook : hooks) {
            if (hook.handles(request)) {
                all = reserved(all, hook, request);
            }
        }
        return all;
    }

    private static Reservation reserved(Reservation before, AllocatingWriteHook hook, AdmissionRequest request) {
        if (before == Reservation.NONE) {
            return hook.reserve(request);
        }
        boolean done = false;
        try {
            Reservation both = new Both(before, hook.reserve(request));
            done = true;
            return both;
        } finally {
            if (!done) {
                before.released();
            }
        }
    }

    /** Two reservations for one write. */
    private record Both(Reservation first, Reservation second) implements Reservation {
        @Override
        public void committed() {
            each(Reservation::committed);
        }

        @Override
        public void released() {
            each(Reservation::released);
        }

        @Override
        public void unknown() {
            each(Reservation::unknown);
        }

        private void each(Consumer<Reservation> end) {
            try {
                end.accept(first);
            } finally {
                end.accept(second);
            }
        }
    }
}
