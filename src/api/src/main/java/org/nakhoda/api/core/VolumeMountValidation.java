package org.nakhoda.api.core;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;

/** Where a container mounts the pod's volumes, as folders or as block devices. */
final class VolumeMountValidation {
    private static final List<String> PROPAGATIONS = List.of("Bidirectional", "HostToContainer", "None");

    private final Map<String, JsonNode> volumes;
    private final FieldErrors errors;

    VolumeMountValidation(Map<String, JsonNode> volumes, FieldErrors errors) {
        this.volumes = volumes;
        this.errors = errors;
    }

    void validate(JsonNode container, FieldPath path) {
        Set<String> devices = values(container.path("volumeDevices"), "devicePath");
        Set<String> directories = new HashSet<>();
        boolean privileged = JsonTreeAccessors.flag(container.path("securityContext"), "privileged");
        int index = 0;
        for (JsonNode mount : container.path("volumeMounts")) {
            FieldPath at = path.child("volumeMounts").index(index++);
            volume(mount, at);
            if (ValueValidation.required(mount, "mountPath", at, errors)) {
                String directory = JsonTreeAccessors.text(mount, "mountPath");
                if (!directories.add(directory)) {
                    errors.invalid(at.child("mountPath"), mount.path("mountPath"), "must be unique");
                }
                if (devices.contains(directory)) {
                    errors.invalid(
                            at.child("mountPath"),
                            mount.path("mountPath"),
                            "must not already exist as a path in volumeDevices");
                }
            }
            subPaths(mount, at);
            propagation(mount, privileged, at);
        }
        devices(container.path("volumeDevices"), directories, path.child("volumeDevices"));
    }

    private static Set<String> values(JsonNode list, String field) {
        Set<String> values = new HashSet<>();
        list.forEach(one -> values.add(JsonTreeAccessors.text(one, field)));
        return values;
    }

    private void volume(JsonNode mount, FieldPath at) {
        String name = JsonTreeAccessors.text(mount, "name");
        if (name.isEmpty()) {
            errors.required(at.child("name"), "");
        }
        if (!volumes.containsKey(name)) {
            errors.notFound(at.child("name"), mount.path("name"));
        }
    }

    private void subPaths(JsonNode mount, FieldPath at) {
        for (String field : List.of("subPath", "subPathExpr")) {
            VolumeValidation.localPath(mount.path(field), at.child(field), errors);
        }
        if (!JsonTreeAccessors.text(mount, "subPath").isEmpty()
                && !JsonTreeAccessors.text(mount, "subPathExpr").isEmpty()) {
            errors.invalid(
                    at.child("subPathExpr"),
                    mount.path("subPathExpr"),
                    "subPathExpr and subPath are mutually exclusive");
        }
    }

    private void propagation(JsonNode mount, boolean privileged, FieldPath at) {
        ValueValidation.oneOf(mount, "mountPropagation", PROPAGATIONS, at, errors);
        String propagation = JsonTreeAccessors.text(mount, "mountPropagation");
        if (propagation.equals("Bidirectional") && !privileged) {
            errors.forbidden(
                    at.child("mountPropagation"),
                    "Bidirectional mount propagation is available only to privileged containers");
        }
        ValueValidation.oneOf(mount, "recursiveReadOnly", List.of("Disabled", "Enabled", "IfPossible"), at, errors);
        String recursive = JsonTreeAccessors.text(mount, "recursiveReadOnly");
        if (recursive.isEmpty() || recursive.equals("Disabled")) {
            return;
        }
        if (!JsonTreeAccessors.flag(mount, "readOnly")) {
            errors.forbidden(at.child("recursiveReadOnly"), "may only be specified when readOnly is true");
        }
        if (!propagation.isEmpty() && !propagation.equals("None")) {
            errors.forbidden(
                    at.child("recursiveReadOnly"),
                    "may only be specified when mountPropagation is None or not specified");
        }
    }

    private void devices(JsonNode devices, Set<String> directories, FieldPath path) {
        Set<String> paths = new HashSet<>();
        Set<String> names = new HashSet<>();
        int index = 0;
        for (JsonNode device : devices) {
            FieldPath at = path.index(index++);
            volume(device, at);
            JsonNode volume = volumes.get(JsonTreeAccessors.text(device, "name"));
            if (!names.add(JsonTreeAccessors.text(device, "name"))) {
                errors.invalid(at.child("name"), device.path("name"), "must be unique");
            }
            if (volume != null && !volume.has("persistentVolumeClaim") && !volume.has("ephemeral")) {
                errors.invalid(
                        at.child("name"),
                        device.path("name"),
                        "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode");
            }
            if (!ValueValidation.required(device, "devicePath", at, errors)) {
                continue;
            }
            String devicePath = JsonTreeAccessors.text(device, "devicePath");
            if (!paths.add(devicePath)) {
                errors.invalid(at.child("devicePath"), device.path("devicePath"), "must be unique");
            }
            if (directories.contains(devicePath)) {
                errors.invalid(
                        at.child("devicePath"),
                        device.path("devicePath"),
                        "must not already exist as a path in volumeMounts");
            }
            if (List.of(devicePath.split("/")).contains("..")) {
                errors.invalid(at.child("devicePath"), device.path("devicePath"), "must not contain '..'");
            }
        }
    }
}
