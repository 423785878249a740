package org.nakhoda.node.container;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.cri.v1.ExecSyncResponse;
import org.nakhoda.node.probe.HttpProbe;

/** Runs a container's postStart and preStop hooks. */
final class LifecycleHooks {
    private static final Duration HTTP_LIMIT = Duration.ofMinutes(1);

    private final CriClient cri;

    LifecycleHooks(CriClient cri) {
        this.cri = cri;
    }

    /** A hook that failed. */
    static final class HookException extends Exception {
        private static final long serialVersionUID = 1L;

        HookException(String message) {
            super(message);
        }
    }

    /**
     * @param address of the pod
     * @param limit how long it may take; zero for as long as it wants
     */
    void run(LifecycleHandler handler, Container container, String containerId, String address, Duration limit)
            throws HookException, InterruptedException {
        if (handler.getExec() != null) {
            exec(containerId, handler.getExec().getCommand(), limit);
        } else if (handler.getHttpGet() != null) {
            http(handler.getHttpGet(), container, address, limit.isZero() ? HTTP_LIMIT : limit);
        } else if (handler.getSleep() != null) {
            Duration wanted = Duration.ofSeconds(handler.getSleep().getSeconds());
            Thread.sleep((limit.isZero() || wanted.compareTo(limit) < 0 ? wanted : limit).toMillis());
        } else {
            throw new HookException("the hook has no action that this node supports");
        }
    }

    private void exec(String containerId, List<String> command, Duration limit) throws HookException {
        try {
            ExecSyncResponse response = cri.execSync(containerId, command, limit);
            if (response.getExitCode() != 0) {
                throw new HookException("command '" + String.join(" ", command) + "' exited with "
                        + response.getExitCode() + ": "
                        + response.getStdout().concat(response.getStderr()).toString(StandardCharsets.UTF_8));
            }
        } catch (CriException e) {
            throw new HookException(e.getMessage());
        }
    }

    private static void http(HTTPGetAction action, Container container, String address, Duration limit)
            throws HookException {
        try {
            HttpProbe.Target target = HttpProbe.Target.of(action, container, address);
            try {
                // that it is answered counts, not how
                HttpProbe.get(target, limit);
            } catch (HttpProbe.PlainHttpResponseException e) {
                // earlier kubelets ignored a hook's scheme, and pods still count on that
                HttpProbe.get(target.plain(), limit);
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new HookException(e.getMessage());
        }
    }
}
