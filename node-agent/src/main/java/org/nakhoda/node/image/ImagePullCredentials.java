package org.nakhoda.node.image;

import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.nakhoda.api.json.Json;
import org.nakhoda.node.cri.v1.AuthConfig;
import org.nakhoda.node.objects.ReferencedObjects;
import tools.jackson.core.JacksonException;

/** The logins for an image, in the order in which they are tried: the pod's {@code imagePullSecrets}, then the node's file and providers. */
public final class ImagePullCredentials {
    private final ReferencedObjects objects;
    private final List<Path> nodeFiles;
    private final CredentialProviders providers;

    /** @param nodeFiles in the format of Docker's {@code config.json}; the first that exists is read for each pull */
    public ImagePullCredentials(ReferencedObjects objects, List<Path> nodeFiles, CredentialProviders providers) {
        this.objects = objects;
        this.nodeFiles = nodeFiles;
        this.providers = providers;
    }

    /** Where the kubelet looks, in its order. {@code docker login} writes the second. */
    public static List<Path> nodeFiles(Path kubeletDir) {
        return List.of(
                kubeletDir.resolve("config.json"),
                Path.of(System.getProperty("user.home"), ".docker/config.json"),
                Path.of("/.docker/config.json"));
    }

    /**
     * What a pod has to show for an image. Pods that have the same can share a pull.
     *
     * @param account its service account, if a provider would be told of it
     */
    record PodCredentials(List<RegistryCredential> logins, Optional<PodServiceAccount> account) {
        Set<String> proofs() {
            Set<String> proofs = new HashSet<>();
            logins.forEach(login -> proofs.addAll(login.proofs()));
            account.ifPresent(known -> proofs.add(known.proof()));
            return proofs;
        }
    }

    /** @param unusable gets the names of secrets that are not there or cannot be read */
    PodCredentials of(Pod pod, String image, Consumer<String> unusable) {
        DockerKeyring keyring = new DockerKeyring();
        for (LocalObjectReference reference : pod.getSpec().getImagePullSecrets()) {
            String name = reference.getName();
            if (name != null
                    && !name.isEmpty()
                    && !objects.secret(pod.getMetadata().getNamespace(), name)
                            .map(secret -> add(secret, keyring))
                            .orElse(false)) {
                unusable.accept(name);
            }
        }
        return new PodCredentials(keyring.lookUp(image), providers.account(pod, image));
    }

    private static boolean add(Secret secret, DockerKeyring keyring) {
        Map<String, String> data = secret.getData() == null ? Map.of() : secret.getData();
        String config = data.get(".dockerconfigjson");
        String text = config == null ? data.get(".dockercfg") : config;
        if (text == null) {
            return false;
        }
        try {
            keyring.add(
                    Json.parse(Base64.getDecoder().decode(text)).at(config == null ? "" : "/auths"),
                    auth -> login(secret.getMetadata(), auth));
            return true;
        } catch (JacksonException | IllegalArgumentException e) {
            return false;
        }
    }

    /** The same secret with a new password is as good as the same password in another secret. */
    private static RegistryCredential login(ObjectMeta secret, AuthConfig auth) {
        try {
            String hash = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(auth.toByteArray()));
            return new RegistryCredential(
                    auth,
                    Set.of(
                            "secret " + secret.getNamespace() + "/" + secret.getName() + " " + secret.getUid(),
                            "login " + hash));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Runs the providers, and so may take long.
     *
     * @param faults gets what is wrong with the node's file and providers, in words that pods' owners may read
     */
    List<RegistryCredential> all(Pod pod, String image, PodCredentials own, Consumer<String> faults)
            throws InterruptedException {
        DockerKeyring node = new DockerKeyring();
        Optional<Path> nodeFile = nodeFiles.stream().filter(Files::exists).findFirst();
        try {
            if (nodeFile.isPresent()) {
                node.add(Json.parse(Files.readAllBytes(nodeFile.get())).path("auths"), RegistryCredential::ofNode);
            }
        } catch (IOException | JacksonException | IllegalArgumentException e) {
            faults.accept("the node's " + nodeFile.orElseThrow() + " is not a valid Docker configuration file");
        }
        providers.addTo(node, pod, image, own.account, faults);
        List<RegistryCredential> logins = new ArrayList<>(own.logins);
        logins.addAll(node.lookUp(image));
        return logins.isEmpty() ? List.of(RegistryCredential.ANONYMOUS) : logins;
    }
}
