package org.nakhoda.dist.certificate;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.revocation.IssuedCertificate;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.text.ControlCharacterSanitizer;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LocalMaster;
import org.nakhoda.dist.masters.MastersApi;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.datadir.CommandLock;
import org.nakhoda.host.join.JoinApiClient;
import org.nakhoda.host.pki.ClusterPki;
import org.nakhoda.host.pki.Kubeconfig;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;
import tools.jackson.databind.node.ObjectNode;

/** The operations of {@code nakhoda certificate}, on a master. A certificate that this master uses is replaced before it is revoked. */
public final class CertificateOperations {
    private static final Duration RECORDING_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration AGENT_STOP_TIMEOUT = Duration.ofSeconds(30);

    private final DataDirectoryLayout layout;
    private final Settings settings;
    private final PrintStream out;
    private RevocationApi api;

    /** @throws UserErrorException if this machine is not a master */
    public CertificateOperations(DataDirectoryLayout layout, PrintStream out)
            throws UserErrorException, IOException, GeneralSecurityException {
        this.layout = layout;
        this.settings = LocalMaster.settings(layout);
        this.out = out;
        this.api = connect();
    }

    private RevocationApi connect() throws IOException, GeneralSecurityException {
        return new RevocationApi(JoinApiClient.asAdministrator(settings.apiServer(), layout.pki()));
    }

    public void list() throws UserErrorException, InterruptedException {
        out.print(new CertificateTable(api.inventory(), api.revocations()).text(Instant.now()));
    }

    /** @param notAfter of the certificate, if it is at hand */
    public void revokeSerial(String serialNumber, Optional<Instant> notAfter, String reason) throws Exception {
        boolean known =
                api.inventory().stream().anyMatch(entry -> entry.serialNumber().equals(serialNumber));
        replaceOwn(id -> id.serialNumber().equals(serialNumber));
        revoke(Revocation.ofSerial(serialNumber, notAfter, reason));
        out.println("Revoked the certificate " + serialNumber + ".");
        if (!known && notAfter.isEmpty()) {
            out.println(
                    "It is not in the inventory. That is normal for a certificate from an earlier release; otherwise check the number.");
        }
    }

    /** @throws UserErrorException also if other masters go on using certificates of this user */
    public void revokeUser(String user, String reason) throws Exception {
        boolean known = api.inventory().stream().anyMatch(entry -> entry.user().equals(user));
        replaceOwn(id -> id.user().equals(user));
        revoke(Revocation.ofUser(user, reason));
        out.println("Revoked the certificates issued to " + ControlCharacterSanitizer.line(user) + " until now.");
        if (!known) {
            out.println(
                    "The inventory has none of this user. That is normal for certificates from an earlier release; otherwise check the name.");
        }
        List<String> remaining = api.inventory().stream()
                .filter(entry -> entry.user().equals(user)
                        && entry.inUse()
                        && !entry.master().equals(settings.nodeName()))
                .map(entry ->
                        "  nakhoda certificate revoke --serial " + entry.serialNumber() + "    # on " + entry.master())
                .toList();
        if (!remaining.isEmpty()) {
            throw new UserErrorException(
                    "Certificates that other masters are using stay valid. To replace and revoke them, run:\n"
                            + String.join("\n", remaining));
        }
    }

    /** For a master that has left without {@code nakhoda masters remove}, or whose removal was interrupted. */
    public void revokeMaster(String master, String reason) throws Exception {
        if (MastersApi.of(layout).servers().containsKey(master)) {
            throw new UserErrorException(master + " is still a master; `nakhoda masters remove " + master
                    + "` removes it and revokes its certificates");
        }
        List<IssuedCertificate> entries = api.inventory().stream()
                .filter(entry -> entry.master().equals(master))
                .toList();
        if (entries.isEmpty()) {
            throw new UserErrorException(
                    "the inventory has no certificates of a master " + master + "; see `nakhoda certificate list`");
        }
        for (IssuedCertificate entry : entries) {
            revoke(Revocation.ofSerial(entry.serialNumber(), Optional.empty(), reason));
        }
        out.println("Revoked " + entries.size() + " certificates of " + master + ".");
    }

    private void revoke(ObjectNode revocation) throws UserErrorException, InterruptedException {
        if (!api.revoke(revocation)) {
            throw RevocationApi.unsupported();
        }
    }

    /** @param name of the CertificateRevocation */
    public void unrevoke(String name) throws UserErrorException, InterruptedException {
        if (!api.delete(name)) {
            throw new UserErrorException(
                    "there is no such revocation; `nakhoda certificate list` shows whether it is by serial number or by user");
        }
        out.println("Deleted the revocation.");
    }

    /** Replaces all of this master's client certificates. Needs no API server, so it also ends a lockout. */
    public void renew() throws Exception {
        replace(ClusterPki.REPLACEABLE);
    }

    /** Returns when the inventory shows that the replaced certificates are no longer in use. */
    private void replaceOwn(Predicate<CertificateId> affected) throws Exception {
        List<String> files = new ArrayList<>();
        for (String file : ClusterPki.REPLACEABLE) {
            if (own(file).filter(affected).isPresent()) {
                files.add(file);
            }
        }
        if (files.isEmpty()) {
            return;
        }
        List<String> replaced = serialNumbers(files);
        replace(files);
        api = connect();
        long deadline = System.nanoTime() + RECORDING_TIMEOUT.toNanos();
        while (inUse(serialNumbers(files)) < files.size() || inUse(replaced) > 0) {
            if (System.nanoTime() - deadline > 0) {
                throw new UserErrorException(
                        "this master has not recorded its new certificates, so nothing was revoked; check `nakhoda masters`"
                                + " and run the same command again");
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    private int inUse(List<String> serialNumbers) throws UserErrorException, InterruptedException {
        int count = 0;
        for (String serialNumber : serialNumbers) {
            count += api.issued(serialNumber).filter(IssuedCertificate::inUse).isPresent() ? 1 : 0;
        }
        return count;
    }

    private List<String> serialNumbers(List<String> files) throws IOException, GeneralSecurityException {
        List<String> serialNumbers = new ArrayList<>();
        for (String file : files) {
            own(file).ifPresent(id -> serialNumbers.add(id.serialNumber()));
        }
        return serialNumbers;
    }

    private Optional<CertificateId> own(String file) throws IOException, GeneralSecurityException {
        Path path = layout.pki().resolve(file + ".crt");
        return Files.exists(path)
                ? CertificateId.ifReadable(Pem.certificate(Files.readString(path)))
                : Optional.empty();
    }

    private void replace(List<String> files) throws Exception {
        try (CommandLock lock = CommandLock.take(layout)) {
            new ClusterPki(layout.pki(), Clock.systemUTC()).replace(settings, files);
            Kubeconfig.writeAdmin(
                    layout.adminKubeconfig(), layout.pki(), settings.apiServer().toString());
            Optional<ProcessRef> agent = new PidFile(layout.run(), ClusterProcessSpecs.NODE).running();
            if (files.contains("kubelet-client") && agent.isPresent()) {
                // The supervisor restarts it with the new certificate. Pods keep running.
                agent.get().stop(AGENT_STOP_TIMEOUT);
            }
        }
        for (String file : files) {
            out.println("Replaced pki/" + file + ".crt."
                    + switch (file) {
                        case "admin" -> " `nakhoda kubeconfig` prints the new kubeconfig.";
                        case "scheduler" ->
                            " A scheduler on another server needs `nakhoda kubeconfig --for scheduler` again.";
                        case "controller-manager" ->
                            " Controllers on another server need `nakhoda kubeconfig --for controllers` again.";
                        default -> "";
                    });
        }
    }
}
