package org.nakhoda.it.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Checks the compiled classes for which module may import which, and for libraries that only one module may use. */
class ArchitectureTest {
    private static final Path HOME = Path.of(System.getProperty("nakhoda.home"));

    /** Module directory and the package that it owns. */
    private static final Map<String, String> MODULES = Map.of(
            "src/api", "org.nakhoda.api",
            "src/config", "org.nakhoda.config",
            "src/client", "org.nakhoda.client",
            "src/host", "org.nakhoda.host",
            "db", "org.nakhoda.db",
            "scheduler-ejb", "org.nakhoda.scheduler",
            "controllers-ejb", "org.nakhoda.controllers",
            "node-agent", "org.nakhoda.node",
            "apiserver-war", "org.nakhoda.apiserver",
            "src/dist", "org.nakhoda.dist");

    /** The modules that each module may import, by the package below {@code org.nakhoda}. */
    private static final Map<String, Set<String>> ALLOWED_IMPORTS = Map.ofEntries(
            imports("api"),
            imports("config", "api"),
            imports("client", "config", "api"),
            imports("host", "client", "config", "api"),
            imports("db", "config", "api"),
            imports("scheduler", "client", "config", "api"),
            imports("controllers", "client", "config", "api"),
            imports("node", "host", "client", "config", "api"),
            imports("apiserver", "db", "host", "client", "config", "api"),
            imports("dist", "host", "client", "config", "api"));

    private static final JavaClasses ALL = new ClassFileImporter()
            .importPaths(MODULES.keySet().stream()
                    .map(module -> HOME.resolve(module).resolve("target/classes"))
                    .toList());

    @Test
    void every_module_was_built_and_holds_only_its_own_package() {
        Set<String> found = new TreeSet<>();
        for (JavaClass type : ALL) {
            MODULES.values().stream()
                    .filter(own -> inside(type, own))
                    .findFirst()
                    .ifPresent(found::add);
        }
        assertThat(found).isEqualTo(new TreeSet<>(MODULES.values()));
    }

    @TestFactory
    List<DynamicTest> modules_import_only_what_they_may() {
        return ALLOWED_IMPORTS.entrySet().stream()
                .map(rule -> DynamicTest.dynamicTest(rule.getKey() + " -> " + rule.getValue(), () -> noClasses()
                        .that(in(rule.getKey()))
                        .should()
                        .dependOnClassesThat(otherModuleThan(rule.getKey(), rule.getValue()))
                        .check(ALL)))
                .toList();
    }

    @Test
    void no_module_has_a_cycle_of_packages_at_any_depth() {
        slices().matching("org.nakhoda.(**)").should().beFreeOfCycles().check(ALL);
    }

    @Test
    void in_the_api_server_each_http_engine_stays_in_its_package() {
        Map.of("transport.netty", "io.netty..", "transport.servlet", "jakarta.servlet..", "jaxrs", "org.glassfish..")
                .forEach((home, engine) -> noClasses()
                        .that(in("org.nakhoda.apiserver"))
                        .and(notIn("org.nakhoda.apiserver." + home))
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage(engine)
                        .check(ALL));
    }

    @Test
    void the_jax_rs_application_needs_no_library_that_its_own_class_loader_lacks() {
        classes()
                .that(in("org.nakhoda.apiserver.jaxrs"))
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("java..", "jakarta.ws.rs..", "jakarta.inject..", "org.glassfish..", "org.nakhoda..")
                .check(ALL);
    }

    /** The launcher's {@code WebApplication} gives them another class loader than the other classes of their packages. */
    @Test
    void beans_and_servlets_use_only_public_members_of_plain_classes() {
        Set<JavaClass> managed = ALL.stream()
                .filter(type -> type.getDirectDependenciesFromSelf().stream()
                        .anyMatch(use ->
                                use.getTargetClass().getName().matches("jakarta\\.(ejb|enterprise|servlet)\\..*")))
                .collect(Collectors.toSet());

        assertThat(managed.stream()
                        // The launcher does not open the server's own HTTP port, so it never uses this class.
                        .filter(type -> !type.getSimpleName().equals("ServletTunnel"))
                        .flatMap(type -> type.getAccessesFromSelf().stream()))
                .filteredOn(access ->
                        ALL.contain(access.getTargetOwner().getName()) && !managed.contains(access.getTargetOwner()))
                .isNotEmpty()
                .filteredOn(access -> !access.getTargetOwner().getModifiers().contains(JavaModifier.PUBLIC)
                        || access.getTarget().resolveMember().stream()
                                .anyMatch(member -> !member.getModifiers().contains(JavaModifier.PUBLIC)))
                .extracting(access -> access.getTarget().getFullName())
                .isEmpty();
    }

    @Test
    void only_db_knows_sql_hibernate_and_postgresql() {
        noClasses()
                .that(notIn("org.nakhoda.db"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.sql..",
                        "javax.sql..",
                        "org.hibernate..",
                        "org.postgresql..",
                        "jakarta.persistence..",
                        "org.flywaydb..")
                .check(ALL);
    }

    @Test
    void only_the_api_server_knows_http_on_the_server_side() {
        noClasses()
                .that(notIn("org.nakhoda.apiserver"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("jakarta.ws.rs..", "jakarta.servlet..", "jakarta.websocket..")
                .check(ALL);
    }

    @Test
    void only_one_package_parses_subjects_certificate_requests_and_pem() {
        noClasses()
                .that(notIn("org.nakhoda.api.x509"))
                .should()
                .dependOnClassesThat()
                .haveNameMatching("javax\\.naming\\.ldap\\..*|.*\\.(CertificateFactory|PEMParser|PemReader|IETFUtils)")
                .orShould()
                .callMethod("org.bouncycastle.pkcs.PKCS10CertificationRequest", "getSubject")
                .orShould()
                .callMethod("javax.security.auth.x500.X500Principal", "getName")
                .check(ALL);
    }

    @Test
    void what_decides_is_pure_java() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "org.nakhoda.api..",
                        "org.nakhoda.config..",
                        "org.nakhoda.db.store..",
                        "org.nakhoda.scheduler.device..",
                        "org.nakhoda.scheduler.framework..",
                        "org.nakhoda.scheduler.plugin..",
                        "org.nakhoda.scheduler.queue..",
                        "org.nakhoda.scheduler.snapshot..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("jakarta..", "java.net.http..", "java.sql..")
                .check(ALL);
    }

    @Test
    void what_decides_takes_the_time_as_an_argument() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "org.nakhoda.api..",
                        "org.nakhoda.config..",
                        "org.nakhoda.scheduler..",
                        "org.nakhoda.controllers..")
                .should()
                .callMethod(Instant.class, "now")
                .check(ALL);
    }

    @Test
    void packages_are_named_after_what_they_do_for_the_cluster() {
        Set<String> vague = Set.of("util", "utils", "impl", "common", "helper", "helpers", "manager", "misc");
        Set<String> packages = ALL.stream()
                .filter(type -> type.getPackageName().startsWith("org.nakhoda."))
                .flatMap(type -> List.of(type.getPackageName().split("\\.")).stream())
                .collect(Collectors.toSet());

        assertThat(packages).doesNotContainAnyElementsOf(vague);
    }

    @Test
    void nobody_ends_the_jvm_but_the_command_line() {
        noClasses()
                .that(notIn("org.nakhoda.dist"))
                .and(notIn("org.nakhoda.node"))
                .should()
                .callMethod(System.class, "exit", int.class)
                .check(ALL);
    }

    @Test
    void loggers_are_private_constants() {
        classes()
                .that(notIn("org.nakhoda.it"))
                .should(new LoggersArePrivateConstants())
                .check(ALL);
    }

    private static Map.Entry<String, Set<String>> imports(String module, String... allowed) {
        return Map.entry(
                "org.nakhoda." + module,
                Stream.of(allowed).map(name -> "org.nakhoda." + name).collect(Collectors.toSet()));
    }

    private static DescribedPredicate<JavaClass> in(String own) {
        return DescribedPredicate.describe("reside in " + own, type -> inside(type, own));
    }

    private static DescribedPredicate<JavaClass> notIn(String own) {
        return DescribedPredicate.describe("reside outside " + own, type -> !inside(type, own));
    }

    private static boolean inside(JavaClass type, String own) {
        String name = type.getPackageName();
        return name.equals(own) || name.startsWith(own + ".");
    }

    private static DescribedPredicate<JavaClass> otherModuleThan(String own, Set<String> allowed) {
        return DescribedPredicate.describe(
                "belong to another module than " + own + " and " + allowed, type -> MODULES.values().stream()
                        .anyMatch(module -> !module.equals(own) && !allowed.contains(module) && inside(type, module)));
    }
}
