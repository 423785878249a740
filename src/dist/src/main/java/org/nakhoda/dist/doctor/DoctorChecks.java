package org.nakhoda.dist.doctor;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.host.HostFirewallCheck;
import org.nakhoda.dist.host.HostPackages;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.host.process.PidFile;

/** All checks of this machine with some settings, whether or not their cluster runs. */
public final class DoctorChecks {
    private final List<PreflightCheck> checks = new ArrayList<>();

    /** Advice that does not make the examination fail, by subject. */
    private final Map<String, String> notes = new LinkedHashMap<>();

    private DoctorChecks() {}

    /** @param master whether it is to be one of several masters, if it is not yet */
    public static DoctorChecks of(Settings settings, DistributionLayout distribution, boolean master)
            throws IOException, InterruptedException {
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        DoctorChecks all = new DoctorChecks();
        HostChecks host = new HostChecks(settings, distribution);
        all.checks.addAll(host.atOnce(master || Files.isDirectory(layout.masters())));
        List<String> missing = host.missingPackages();
        if (missing.isEmpty()) {
            all.checks.addAll(host.ofNode());
        } else {
            all.checks.add(packages(String.join(" ", missing)));
        }
        if (!settings.controlPlaneOnly()) {
            all.checks.add(new PreflightCheck("firewall", () -> HostFirewallCheck.problems(settings)));
        }
        if (new PidFile(layout.run(), PidFile.SUPERVISOR).running().isPresent()) {
            all.checks.addAll(RunningClusterChecks.of(settings, InstantSource.system()));
            DnsPolicyNote.of(settings).ifPresent(note -> all.notes.put(Setting.DNS_EGRESS_POLICY.key(), note));
        }
        return all;
    }

    /** What a start does by itself is no fault. The kernel can be tried when they are there. */
    private static PreflightCheck packages(String missing) throws IOException {
        return HostPackages.installable()
                ? new PreflightCheck("packages (`nakhoda up` installs " + missing + ")", List::of)
                : new PreflightCheck(
                        "packages",
                        () -> List.of("required packages are missing (Debian names: " + missing
                                + "); install them with the host's package manager"));
    }

    public DoctorChecks and(PreflightCheck check) {
        checks.add(check);
        return this;
    }

    /**
     * Prints each check with what is wrong.
     *
     * @return whether nothing is
     */
    public boolean print(PrintStream out) throws InterruptedException {
        boolean well = true;
        for (PreflightCheck check : checks) {
            List<String> faults = check.faults();
            out.println((faults.isEmpty() ? "ok     " : "error  ") + check.name());
            faults.forEach(fault -> out.println(fault.indent(7).stripTrailing()));
            well &= faults.isEmpty();
        }
        notes.forEach((subject, note) ->
                out.println("note   " + subject + "\n" + note.indent(7).stripTrailing()));
        return well;
    }
}
