package org.nakhoda.node.volume;

import io.fabric8.kubernetes.api.model.ClusterTrustBundleProjection;
import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundle;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.client.meta.Selectors;
import org.nakhoda.node.objects.ReferencedObjects;

/** The file of a {@code clusterTrustBundle} volume source: each CA certificate of the selected bundles once, without comments. */
final class TrustBundleContent {
    private TrustBundleContent() {}

    static String of(ClusterTrustBundleProjection source, ReferencedObjects objects) throws VolumeException {
        List<ClusterTrustBundle> bundles = select(source, objects);
        if (bundles.isEmpty() && !Boolean.TRUE.equals(source.getOptional())) {
            throw new VolumeException(
                    source.getName() != null
                            ? "ClusterTrustBundle \"" + source.getName() + "\" not found"
                            : "no ClusterTrustBundle of signer \"" + source.getSignerName()
                                    + "\" matches the labelSelector; use {} to select all");
        }
        // sorted, so that the file changes only when the certificates do
        Set<String> certificates = new TreeSet<>();
        for (ClusterTrustBundle bundle : bundles) {
            certificates.addAll(certificates(bundle.getSpec().getTrustBundle()));
        }
        return String.join("", certificates);
    }

    private static List<ClusterTrustBundle> select(ClusterTrustBundleProjection source, ReferencedObjects objects) {
        if (source.getName() != null) {
            return objects.trustBundle(source.getName()).stream().toList();
        }
        if (source.getSignerName() == null || source.getLabelSelector() == null) {
            return List.of();
        }
        var selector = Selectors.of(source.getLabelSelector());
        return objects.trustBundles(source.getSignerName()).stream()
                .filter(bundle -> selector.matches(bundle.getMetadata().getLabels()))
                .toList();
    }

    /** The certificates in a PEM string, re-encoded to drop comments and headers. */
    static List<String> certificates(String pem) throws VolumeException {
        try {
            List<String> certificates = new ArrayList<>();
            for (Pem.Block block : Pem.blocks(pem)) {
                certificates.add(Pem.encode(Pem.CERTIFICATE, block.der()));
            }
            return certificates;
        } catch (CertificateParsingException e) {
            throw new VolumeException(e.getMessage(), e);
        }
    }
}
