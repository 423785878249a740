package org.nakhoda.node.resourcemanager;

import com.google.protobuf.ByteString;
import org.nakhoda.node.cri.v1.CDIDevice;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.cri.v1.Device;
import org.nakhoda.node.cri.v1.KeyValue;

/** What drivers add to a container. Each is added only if the container has none of the same name. */
public final class ContainerEdits {
    private ContainerEdits() {}

    public static void offerVariable(ContainerConfig.Builder config, String name, String value) {
        if (config.getEnvsList().stream().noneMatch(own -> own.getKey().equals(name))) {
            config.addEnvs(KeyValue.newBuilder().setKey(name).setValue(ByteString.copyFromUtf8(value)));
        }
    }

    /** @param permissions some of {@code rwm}; empty for all */
    public static void offerDevice(ContainerConfig.Builder config, String path, String hostPath, String permissions) {
        if (config.getDevicesList().stream()
                .noneMatch(own -> own.getContainerPath().equals(path))) {
            config.addDevices(Device.newBuilder()
                    .setContainerPath(path)
                    .setHostPath(hostPath)
                    .setPermissions(permissions.isEmpty() ? "rwm" : permissions));
        }
    }

    public static void offerCdiDevice(ContainerConfig.Builder config, String name) {
        CDIDevice device = CDIDevice.newBuilder().setName(name).build();
        if (!config.getCDIDevicesList().contains(device)) {
            config.addCDIDevices(device);
        }
    }
}
