package org.nakhoda.node.container;

import com.google.protobuf.ByteString;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapKeySelector;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.FileKeySelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.node.objects.ReferencedObjects;
import org.nakhoda.node.spec.DownwardApi;
import org.nakhoda.node.volume.SafeVolumeFileReader;
import org.nakhoda.node.volume.VolumeException;

/**
 * A container's environment variables, whose values are bytes. Later ones go before earlier ones of the same name: services, then whole
 * config maps and secrets, then single variables, each of which may refer to those above it.
 */
final class ContainerEnvironment {
    private static final int LARGEST_FILE = 1 << 20;

    private final ReferencedObjects objects;

    ContainerEnvironment(ReferencedObjects objects) {
        this.objects = objects;
    }

    /** @throws ContainerStartException if something that it needs is not there */
    Map<String, ByteString> of(CriContainerConfigBuilder.Inputs in) throws ContainerStartException {
        Pod pod = in.pod();
        Container container = in.container();
        String namespace = pod.getMetadata().getNamespace();
        boolean links = !Boolean.FALSE.equals(pod.getSpec().getEnableServiceLinks());
        Variables all = new Variables();
        ServiceEnvVars.of(objects.services(namespace), namespace, links)
                .forEach((name, value) -> all.values.put(name, ByteString.copyFromUtf8(value)));
        for (EnvFromSource source : container.getEnvFrom()) {
            addAll(namespace, source, all);
        }
        for (EnvVar variable : container.getEnv()) {
            value(in, variable, all.values).ifPresent(text -> all.put(variable.getName(), text));
        }
        for (Map.Entry<String, ByteString> variable : all.values.entrySet()) {
            if (variable.getValue().toStringUtf8().indexOf(0) >= 0) {
                throw ContainerStartException.config("variable " + variable.getKey()
                        + " contains a NUL byte, which is not allowed in an environment variable; mount it"
                        + " as a file");
            }
        }
        return all.values;
    }

    /** Counts the size of the variables that the pod itself defines. */
    private static final class Variables {
        private final Map<String, ByteString> values = new LinkedHashMap<>();
        private long bytes;

        void put(String name, ByteString value) {
            ByteString replaced = values.put(name, value);
            bytes += value.size() + (replaced == null ? name.length() + "=\0".length() : -replaced.size());
            VariableExpansion.requireWithinLimit(bytes, "env and envFrom");
        }
    }

    private void addAll(String namespace, EnvFromSource source, Variables into) throws ContainerStartException {
        String prefix = source.getPrefix() == null ? "" : source.getPrefix();
        if (source.getConfigMapRef() != null) {
            String name = source.getConfigMapRef().getName();
            Optional<ConfigMap> map = objects.configMap(namespace, name);
            if (map.isEmpty() && !Boolean.TRUE.equals(source.getConfigMapRef().getOptional())) {
                throw ContainerStartException.config("configmap \"" + name + "\" not found");
            }
            map.map(ConfigMap::getData)
                    .ifPresent(data ->
                            data.forEach((key, value) -> into.put(prefix + key, ByteString.copyFromUtf8(value))));
        } else if (source.getSecretRef() != null) {
            String name = source.getSecretRef().getName();
            Optional<Secret> secret = objects.secret(namespace, name);
            if (secret.isEmpty() && !Boolean.TRUE.equals(source.getSecretRef().getOptional())) {
                throw ContainerStartException.config("secret \"" + name + "\" not found");
            }
            secret.map(Secret::getData)
                    .ifPresent(data -> data.forEach((key, value) -> into.put(prefix + key, decoded(value))));
        }
    }

    private Optional<ByteString> value(
            CriContainerConfigBuilder.Inputs in, EnvVar variable, Map<String, ByteString> known)
            throws ContainerStartException {
        Pod pod = in.pod();
        EnvVarSource from = variable.getValueFrom();
        if (from == null) {
            String text = variable.getValue();
            return Optional.of(VariableExpansion.expand(text == null ? "" : text, known));
        }
        try {
            if (from.getFieldRef() != null) {
                return Optional.of(DownwardApi.field(
                                pod, in.placement(), from.getFieldRef().getFieldPath()))
                        .map(ByteString::copyFromUtf8);
            }
            if (from.getResourceFieldRef() != null) {
                return Optional.of(DownwardApi.resource(
                                pod, from.getResourceFieldRef(), Optional.of(in.container()), objects.allocatable()))
                        .map(ByteString::copyFromUtf8);
            }
        } catch (IllegalArgumentException e) {
            throw ContainerStartException.config(e.getMessage());
        }
        String namespace = pod.getMetadata().getNamespace();
        if (from.getConfigMapKeyRef() != null) {
            return configMapValue(namespace, from.getConfigMapKeyRef());
        }
        if (from.getSecretKeyRef() != null) {
            return secretValue(namespace, from.getSecretKeyRef());
        }
        if (from.getFileKeyRef() != null) {
            return fileValue(pod, in.volumes(), from.getFileKeyRef());
        }
        throw ContainerStartException.config("variable " + variable.getName() + " has a source of an unsupported kind");
    }

    static Optional<ByteString> fileValue(Pod pod, Map<String, Path> volumes, FileKeySelector selector)
            throws ContainerStartException {
        String volume = selector.getVolumeName();
        String file = "file \"" + selector.getPath() + "\" of volume \"" + volume + "\"";
        // the API has not seen static pods
        if (pod.getSpec().getVolumes().stream()
                .noneMatch(one -> one.getName().equals(volume) && one.getEmptyDir() != null)) {
            throw ContainerStartException.config("fileKeyRef: the pod has no emptyDir named \"" + volume + "\"");
        }
        try {
            Optional<byte[]> content = SafeVolumeFileReader.read(volumes.get(volume), selector.getPath(), LARGEST_FILE);
            Optional<ByteString> value =
                    content.isEmpty() ? Optional.empty() : EnvFile.value(content.get(), selector.getKey());
            if (value.isEmpty() && !Boolean.TRUE.equals(selector.getOptional())) {
                throw ContainerStartException.config(
                        content.isEmpty()
                                ? file + " does not exist; an init container has to write it"
                                : "environment variable key \"" + selector.getKey() + "\" not found in " + file
                                        + ", or its value is empty");
            }
            return value;
        } catch (VolumeException e) {
            throw ContainerStartException.config(file + " " + e.getMessage());
        } catch (ParseException e) {
            throw ContainerStartException.config(file + ", " + e.getMessage());
        }
    }

    private Optional<ByteString> configMapValue(String namespace, ConfigMapKeySelector selector)
            throws ContainerStartException {
        boolean optional = Boolean.TRUE.equals(selector.getOptional());
        Optional<ConfigMap> map = objects.configMap(namespace, selector.getName());
        if (map.isEmpty() && !optional) {
            throw ContainerStartException.config("configmap \"" + selector.getName() + "\" not found");
        }
        Optional<ByteString> value = map.map(ConfigMap::getData)
                .map(data -> data.get(selector.getKey()))
                .map(ByteString::copyFromUtf8);
        if (value.isEmpty() && !optional) {
            throw ContainerStartException.config(
                    "couldn't find key " + selector.getKey() + " in ConfigMap " + namespace + "/" + selector.getName());
        }
        return value;
    }

    private Optional<ByteString> secretValue(String namespace, SecretKeySelector selector)
            throws ContainerStartException {
        boolean optional = Boolean.TRUE.equals(selector.getOptional());
        Optional<Secret> secret = objects.secret(namespace, selector.getName());
        if (secret.isEmpty() && !optional) {
            throw ContainerStartException.config("secret \"" + selector.getName() + "\" not found");
        }
        Optional<ByteString> value = secret.map(Secret::getData)
                .map(data -> data.get(selector.getKey()))
                .map(ContainerEnvironment::decoded);
        if (value.isEmpty() && !optional) {
            throw ContainerStartException.config(
                    "couldn't find key " + selector.getKey() + " in Secret " + namespace + "/" + selector.getName());
        }
        return value;
    }

    private static ByteString decoded(String base64) {
        return ByteString.copyFrom(Base64.getDecoder().decode(base64));
    }
}
