package org.nakhoda.node.image;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.cri.v1.Image;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One image pull: tries each credential in turn, and records the one that worked. */
record ImagePullAttempt(CriClient cri, ImagePullCredentials credentials, ImagePullAuthorizationRecords records) {
    private static final Logger LOG = LoggerFactory.getLogger(ImagePullAttempt.class);

    /**
     * @param arrived is run when the runtime has the image, before the records let anybody use it
     * @return what went wrong; empty if nothing
     */
    Optional<String> pull(Pod pod, String image, ImagePullCredentials.PodCredentials own, Runnable arrived) {
        Set<String> faults = new LinkedHashSet<>();
        try {
            Iterable<RegistryCredential> logins = credentials.all(pod, image, own, faults::add);
            records.begin(image, cri.imageStatus(image));
            try {
                for (RegistryCredential login : logins) {
                    if (pull(image, login, faults, arrived)) {
                        return Optional.empty();
                    }
                }
            } finally {
                records.end(image);
                tidy();
            }
        } catch (CriException e) {
            faults.add(e.getMessage());
        } catch (IOException e) {
            faults.add("failed to record the image pull: " + e);
        } catch (InterruptedException e) {
            faults.add("the pull was cancelled");
        }
        return Optional.of(String.join("; ", faults));
    }

    private boolean pull(String image, RegistryCredential login, Set<String> faults, Runnable arrived)
            throws IOException {
        try {
            String reference = cri.pullImage(
                    image, login.equals(RegistryCredential.ANONYMOUS) ? Optional.empty() : Optional.of(login.auth()));
            // an id from some runtimes, a digest from others
            Optional<Image> pulled = cri.imageStatus(reference);
            if (pulled.isEmpty()) {
                faults.add("the runtime pulled " + reference + ", but does not list it");
                return false;
            }
            arrived.run();
            records.succeeded(image, pulled.get(), login.proofs());
            return true;
        } catch (CriException e) {
            faults.add(e.getMessage());
            return false;
        }
    }

    private void tidy() {
        try {
            records.tidy(cri::listImages);
        } catch (IOException | CriException e) {
            LOG.debug("Failed to prune the image pull records, retrying after the next pull: {}", e.toString());
        }
    }
}
