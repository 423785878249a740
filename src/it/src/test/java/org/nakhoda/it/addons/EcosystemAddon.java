package org.nakhoda.it.addons;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Add-ons run together on one cluster and do their jobs before and after its upgrade. {@code -Dnakhoda.earlier=CHECKOUT} names a built
 * release to start from; the default is this build. The environment variable {@code ADDONS} selects some by a regular expression.
 */
class EcosystemAddon {
    private AddonCluster cluster;

    @TestFactory
    List<DynamicTest> each_does_its_job_and_survives_an_upgrade(@TempDir Path folder) throws IOException {
        cluster = new AddonCluster("addons", folder);
        ObjectStore store = new ObjectStore(cluster);
        Pattern selected = Pattern.compile(System.getenv().getOrDefault("ADDONS", ""));
        List<Addon> addons = Stream.<Addon>of(
                        new Traefik(),
                        new SealedSecrets(),
                        new ArgoCd(),
                        new Flux(store),
                        new Velero(store),
                        new CloudNativePg(),
                        new Keda(),
                        new JavaOperator(),
                        new K9s(),
                        new Gatekeeper())
                .filter(addon -> selected.matcher(name(addon)).find())
                .toList();
        List<DynamicTest> tests = new ArrayList<>();
        for (Addon addon : addons) {
            tests.add(dynamicTest(name(addon), () -> {
                addon.install(cluster);
                addon.check(cluster, "before");
            }));
        }
        tests.add(dynamicTest("upgrade", cluster::upgrade));
        addons.forEach(addon ->
                tests.add(dynamicTest(name(addon) + " after the upgrade", () -> addon.check(cluster, "after"))));
        return tests;
    }

    private static String name(Addon addon) {
        return addon.getClass().getSimpleName();
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }
}
