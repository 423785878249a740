package org.nakhoda.scheduler.plugin;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Optional;

/**
 * How a claim is served on a node.
 *
 * @param volume the one that the claim is to have; empty if one has to be made for it
 */
public record ClaimBindingChoice(PersistentVolumeClaim claim, String node, Optional<PersistentVolume> volume) {}
