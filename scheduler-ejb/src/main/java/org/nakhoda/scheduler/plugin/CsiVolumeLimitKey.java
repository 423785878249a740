package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.util.Optional;

/**
 * What counts against a node's limit for a driver.
 *
 * @param handle the claim's name while the volume is still to be made
 */
public record CsiVolumeLimitKey(String driver, String handle) {
    /** Empty if no CSI driver serves it. */
    public static Optional<CsiVolumeLimitKey> of(PersistentVolume volume) {
        return Optional.ofNullable(volume.getSpec().getCsi())
                .map(csi -> new CsiVolumeLimitKey(csi.getDriver(), csi.getVolumeHandle()));
    }
}
