package org.nakhoda.dist.command;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.dist.certificate.CertificateOperations;
import org.nakhoda.dist.certificate.ClientCertificateReader;
import org.nakhoda.host.UserErrorException;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "certificate",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda certificate list", "  nakhoda certificate revoke --kubeconfig leaked.kubeconfig"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "List, revoke and renew client certificates.",
        subcommands = {
            CertificateCommand.ListAll.class,
            CertificateCommand.Revoke.class,
            CertificateCommand.Unrevoke.class,
            CertificateCommand.Renew.class
        })
final class CertificateCommand extends ClusterCommand {
    @Override
    public Integer call() throws Exception {
        new CertificateOperations(layout(), System.out).list();
        return 0;
    }

    private static String serialNumber(String text) throws UserErrorException {
        return CertificateId.serialNumber(text)
                .orElseThrow(
                        () -> new UserErrorException(
                                "--serial takes a hexadecimal number, as `nakhoda certificate list` or `openssl x509 -serial` prints it"));
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description = "List issued certificates and revocations.")
    static final class ListAll extends ClusterCommand {
        @Override
        public Integer call() throws Exception {
            new CertificateOperations(layout(), System.out).list();
            return 0;
        }
    }

    /** The options that select certificates. */
    static class Selection {
        @Option(
                names = "--serial",
                required = true,
                paramLabel = "HEX",
                description = "The certificate with this serial number.")
        String serial;

        @Option(
                names = {"--file", "--kubeconfig"},
                required = true,
                paramLabel = "FILE",
                description = "The certificate in this PEM file or kubeconfig.")
        Path file;

        @Option(
                names = "--user",
                required = true,
                paramLabel = "NAME",
                description = "All certificates issued to this user until now.")
        String user;
    }

    /** Revoking has one more. */
    static final class RevokeSelection extends Selection {
        @Option(
                names = "--master",
                required = true,
                paramLabel = "NAME",
                description = "All certificates of a former master.")
        String master;
    }

    @Command(
            name = "revoke",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description =
                    "Revoke certificates on all masters and node agents. One that this master uses is replaced first.")
    static final class Revoke extends ClusterCommand {
        @ArgGroup(multiplicity = "1")
        private RevokeSelection selected;

        @Option(
                names = "--reason",
                paramLabel = "TEXT",
                defaultValue = "",
                description = "A note that `nakhoda certificate list` shows.")
        private String reason;

        @Override
        public Integer call() throws Exception {
            CertificateOperations certificates = new CertificateOperations(layout(), System.out);
            if (selected.user != null) {
                certificates.revokeUser(selected.user, reason);
            } else if (selected.master != null) {
                certificates.revokeMaster(selected.master, reason);
            } else if (selected.serial != null) {
                certificates.revokeSerial(serialNumber(selected.serial), Optional.empty(), reason);
            } else {
                X509Certificate certificate = ClientCertificateReader.read(selected.file, layout().pki());
                certificates.revokeSerial(
                        CertificateId.serialNumber(certificate),
                        Optional.of(certificate.getNotAfter().toInstant()),
                        reason);
            }
            return 0;
        }
    }

    @Command(
            name = "unrevoke",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description = "Delete a revocation, so that its certificates are valid again.")
    static final class Unrevoke extends ClusterCommand {
        @ArgGroup(multiplicity = "1")
        private Selection selected;

        @Override
        public Integer call() throws Exception {
            CertificateOperations certificates = new CertificateOperations(layout(), System.out);
            if (selected.user != null) {
                certificates.unrevoke(Revocation.nameOfUser(selected.user));
            } else if (selected.serial != null) {
                certificates.unrevoke(Revocation.nameOfSerial(serialNumber(selected.serial)));
            } else {
                certificates.unrevoke(Revocation.nameOfSerial(
                        CertificateId.serialNumber(ClientCertificateReader.read(selected.file, layout().pki()))));
            }
            return 0;
        }
    }

    @Command(
            name = "renew",
            mixinStandardHelpOptions = true,
            sortOptions = false,
            description =
                    "Replace this master's client certificates, including the administrator's, without revoking the old ones. Works without the API server.")
    static final class Renew extends ClusterCommand {
        @Override
        public Integer call() throws Exception {
            new CertificateOperations(layout(), System.out).renew();
            return 0;
        }
    }
}
