package org.nakhoda.config.settings;

import java.util.List;
import java.util.regex.Pattern;

/**
 * What a node lets pods have beyond the default.
 *
 * @param unsafeSysctls names, or their beginnings with a {@code *}
 * @param seccompDefault whether containers that name no profile get the runtime's, and not none
 */
public record IsolationSettings(Swap swap, List<String> unsafeSysctls, boolean seccompDefault) {
    /** Only these are a pod's own: each lies in a network or an IPC namespace. */
    private static final Pattern NAMESPACED =
            Pattern.compile("(net\\.|fs\\.mqueue\\.|kernel\\.(shm|msg|sem))[-_.a-z0-9/]*\\*?");

    public enum Swap {
        NONE("NoSwap"),
        LIMITED("LimitedSwap");

        private final String text;

        Swap(String text) {
            this.text = text;
        }

        /** As the kubelet calls it. */
        public String text() {
            return text;
        }
    }

    static IsolationSettings read(SettingsReader reader, List<String> faults) {
        List<String> sysctls = reader.items(Setting.ALLOWED_UNSAFE_SYSCTLS);
        sysctls.stream()
                .filter(name -> !NAMESPACED.matcher(name).matches())
                .forEach(name -> faults.add("allowed-unsafe-sysctls: \"" + name
                        + "\" is not namespaced and would affect the whole machine; the namespaced sysctls"
                        + " are net.*, fs.mqueue.*, kernel.shm*, kernel.msg* and kernel.sem"));
        return new IsolationSettings(
                reader.choice(Setting.SWAP_BEHAVIOR, Swap.values(), Swap::text),
                sysctls,
                reader.flag(Setting.SECCOMP_DEFAULT));
    }
}
