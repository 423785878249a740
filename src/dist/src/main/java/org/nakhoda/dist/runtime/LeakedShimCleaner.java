package org.nakhoda.dist.runtime;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.dist.host.HostProcessFinder;
import org.nakhoda.host.process.ProcessRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A containerd that dies while it starts or deletes a sandbox leaves a shim that serves nothing and never ends. Whatever is young, has a
 * process or keeps an exit code is left alone: a stray has had no child at two looks, and containerd knows no task of it.
 */
final class LeakedShimCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(LeakedShimCleaner.class);

    private final Containerd containerd;
    private Set<ProcessRef> idleBefore = Set.of();

    LeakedShimCleaner(Containerd containerd) {
        this.containerd = containerd;
    }

    void look() throws IOException, InterruptedException {
        Set<ProcessRef> before = idleBefore;
        idleBefore = idle(containerd.shims());
        List<ProcessRef> suspects = idleBefore.stream().filter(before::contains).toList();
        if (suspects.isEmpty() || !containerd.answers()) {
            return;
        }
        List<String> tasks = containerd.tasks();
        for (ProcessRef shim : idle(suspects)) {
            List<String> arguments = HostProcessFinder.arguments(shim);
            int flag = arguments.indexOf("-id");
            if (flag >= 0 && !tasks.contains(arguments.get(flag + 1))) {
                LOG.info(
                        "Stopping process {}, a leaked shim whose sandbox {} no longer exists",
                        shim.pid(),
                        arguments.get(flag + 1));
                // containerd notices, and clears away its mounts and files
                shim.kill();
            }
        }
    }

    private static Set<ProcessRef> idle(List<ProcessRef> shims) {
        Set<Long> parents = ProcessHandle.allProcesses()
                .flatMap(process -> process.parent().stream())
                .map(ProcessHandle::pid)
                .collect(Collectors.toSet());
        return shims.stream().filter(shim -> !parents.contains(shim.pid())).collect(Collectors.toSet());
    }
}
