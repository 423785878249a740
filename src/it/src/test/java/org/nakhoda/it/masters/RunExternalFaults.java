package org.nakhoda.it.masters;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.nakhoda.it.masters.topology.ExternalDatabase.Access;
import org.nakhoda.it.masters.topology.MastersCluster;

/**
 * {@link RunFaults} for masters that share an external database: {@code RunExternalFaults [direct|pgbouncer] [HOURS] ...}. Without
 * the first word, one cluster of each kind gets half of the time.
 */
public final class RunExternalFaults {
    private RunExternalFaults() {}

    public static void main(String[] arguments) throws InterruptedException {
        List<Access> named = Arrays.stream(Access.values())
                .filter(access -> arguments.length > 0 && word(access).equals(arguments[0]))
                .toList();
        List<Access> chosen = named.isEmpty() ? List.of(Access.values()) : named;
        String[] rest = Arrays.copyOfRange(arguments, named.size(), arguments.length);
        boolean good = true;
        for (Access access : chosen) {
            System.out.println("external database: " + word(access));
            good &= RunFaults.run(rest, 1.0 / chosen.size(), size -> MastersCluster.startOverOneDatabase(size, access));
        }
        if (!good) {
            System.exit(1);
        }
    }

    private static String word(Access access) {
        return access.name().toLowerCase(Locale.ROOT);
    }
}
