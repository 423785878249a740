package org.nakhoda.node.cdi;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.nakhoda.node.cri.v1.CDIDevice;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.cri.v1.Mount;
import org.nakhoda.node.resourcemanager.ContainerEdits;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.resourcemanager.ResourceAllocationException;
import tools.jackson.databind.JsonNode;

/**
 * Injects CDI devices for a runtime that does not support CDI: adds variables, mounts, device nodes and groups to the container. One whose
 * devices need more than CRI can say, such as hooks, is not made. It is the last of the node's equipment.
 */
public final class CdiDeviceInjector implements NodeResourceManager {
    public static final List<Path> FOLDERS = List.of(Path.of("/etc/cdi"), Path.of("/var/run/cdi"));

    /** How plugins named their devices before CRI had a field for them. */
    private static final String ANNOTATION = "cdi.k8s.io/";

    private static final Set<String> PLAIN_MOUNT = Set.of("bind", "rbind", "ro", "rw", "private", "rprivate");

    private final BooleanSupplier runtimeDoes;
    private final List<Path> directories;

    public CdiDeviceInjector(BooleanSupplier runtimeDoes, List<Path> directories) {
        this.runtimeDoes = runtimeDoes;
        this.directories = directories;
    }

    @Override
    public void equip(Pod pod, Container container, ContainerConfig.Builder config) throws ResourceAllocationException {
        List<String> annotations = config.getAnnotationsMap().keySet().stream()
                .filter(key -> key.startsWith(ANNOTATION))
                .sorted()
                .toList();
        List<String> names = Stream.concat(
                        config.getCDIDevicesList().stream().map(CDIDevice::getName),
                        annotations.stream()
                                .flatMap(key -> Stream.of(
                                        config.getAnnotationsOrThrow(key).split(","))))
                .distinct()
                .toList();
        if (names.isEmpty() || runtimeDoes.getAsBoolean()) {
            return;
        }
        CdiSpecs files = new CdiSpecs(directories);
        Set<JsonNode> common = new HashSet<>();
        for (String name : names) {
            CdiSpecs.Edits edits = files.of(name);
            if (common.add(edits.common())) {
                apply(name, edits.common(), config);
            }
            apply(name, edits.own(), config);
        }
        config.clearCDIDevices();
        annotations.forEach(config::removeAnnotations);
    }

    private static void apply(String name, JsonNode edits, ContainerConfig.Builder config)
            throws ResourceAllocationException {
        for (Map.Entry<String, JsonNode> kind : edits.properties()) {
            for (JsonNode edit : kind.getValue()) {
                switch (kind.getKey()) {
                    case "env" -> variable(edit.asString(""), config);
                    case "mounts" -> mount(name, edit, config);
                    case "deviceNodes" -> node(name, edit, config);
                    case "additionalGids" -> {
                        // CDI never adds root's group
                        if (edit.asLong(0) != 0) {
                            config.getLinuxBuilder().getSecurityContextBuilder().addSupplementalGroups(edit.asLong());
                        }
                    }
                    default -> throw beyondCri(name, kind.getKey());
                }
            }
        }
    }

    private static void variable(String assignment, ContainerConfig.Builder config) {
        String[] sides = assignment.split("=", 2);
        for (int i = config.getEnvsCount() - 1; i >= 0; i--) {
            if (config.getEnvs(i).getKey().equals(sides[0])) {
                config.removeEnvs(i);
            }
        }
        ContainerEdits.offerVariable(config, sides[0], sides.length == 2 ? sides[1] : "");
    }

    private static void mount(String name, JsonNode edit, ContainerConfig.Builder config)
            throws ResourceAllocationException {
        List<String> options = edit.path("options")
                .valueStream()
                .map(option -> option.asString(""))
                .toList();
        String type = edit.path("type").asString("");
        String path = edit.path("containerPath").asString("");
        if (!PLAIN_MOUNT.containsAll(options) || !Set.of("", "bind", "none").contains(type)) {
            throw beyondCri(
                    name,
                    "a mount at " + path + (type.isEmpty() ? "" : " of type " + type) + " with the options " + options);
        }
        String source = edit.path("hostPath").asString("");
        // the runtime would make a folder in its place
        if (source.isEmpty() || !Files.exists(Path.of(source))) {
            throw new ResourceAllocationException(
                    "CDI device " + name + " mounts \"" + source + "\", which does not exist on the node");
        }
        List<Mount> others = config.getMountsList().stream()
                .filter(own -> !own.getContainerPath().equals(path))
                .toList();
        config.clearMounts()
                .addAllMounts(others)
                .addMounts(Mount.newBuilder()
                        .setContainerPath(path)
                        .setHostPath(source)
                        .setReadonly(options.contains("ro")));
    }

    /** CRI can only pass on a node of the host as it is. */
    private static void node(String name, JsonNode edit, ContainerConfig.Builder config)
            throws ResourceAllocationException {
        String path = edit.path("path").asString("");
        String source = edit.path("hostPath").asString("").isEmpty()
                ? path
                : edit.path("hostPath").asString();
        Map<String, Object> file;
        try {
            file = Files.readAttributes(Path.of(source), "unix:rdev,mode,uid,gid");
        } catch (IOException e) {
            throw beyondCri(name, "the device node " + source + " to be created");
        }
        long number = (Long) file.get("rdev");
        Map<String, Long> has = Map.of(
                "major",
                (number >> 8 & 0xfff) | (number >> 32 & ~0xfffL),
                "minor",
                (number & 0xff) | (number >> 12 & 0xffffff00L),
                "fileMode",
                (Integer) file.get("mode") & 0777L,
                "uid",
                ((Integer) file.get("uid")).longValue(),
                "gid",
                ((Integer) file.get("gid")).longValue());
        for (String field : new TreeSet<>(has.keySet())) {
            long wanted = edit.path(field).asLong(has.get(field));
            if ((field.equals("fileMode") ? wanted & 0777 : wanted) != has.get(field)) {
                throw beyondCri(name, "a different " + field + " than " + source + " has");
            }
        }
        ContainerEdits.offerDevice(
                config, path, source, edit.path("permissions").asString(""));
    }

    private static ResourceAllocationException beyondCri(String name, String what) {
        return new ResourceAllocationException("CDI device " + name + " needs " + what
                + ", which requires a runtime with CDI support: containerd 2, containerd 1.7 with"
                + " enable_cdi, or CRI-O");
    }
}
