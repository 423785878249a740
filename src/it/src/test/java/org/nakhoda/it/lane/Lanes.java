package org.nakhoda.it.lane;

/**
 * Tests with containers wait much of their time, so two processes run tests at once. Those that share a cluster or the namespaces of
 * {@link org.nakhoda.it.wire.Network} must be in the same lane, or the one would take away what the other uses.
 */
final class Lanes {
    static final String PACKAGE = "org.nakhoda.it";
    static final String ALL = ".*IT";

    /** Those of {@code ControlPlaneCluster.shared()}, and those with machines. */
    static final String API = ".*\\.(Access|ApiOverHttps|Backup|CertificateRenewal|ClientMatrix|Machines)IT";

    /** Masters that find no processor take each other for dead, and pressure is measured on the whole machine. */
    static final String ALONE =
            ".*\\.(masters\\..*|TenMachines|Revocation|Pressure|AccessOfThreeMasters|ConsoleOfThreeMasters|Servers)IT";

    /** Those of {@code TestCluster.shared()} whose outcome depends on the runtime. */
    static final String OF_THE_RUNTIME = ".*\\.(FaultTolerance|Isolation|Lifecycle|Network|Node|Restarts|Volumes)IT";

    private Lanes() {}
}
