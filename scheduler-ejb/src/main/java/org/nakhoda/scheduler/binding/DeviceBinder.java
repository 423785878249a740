package org.nakhoda.scheduler.binding;

import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.resource.ResourceClaimKind;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.client.write.UntypedObjectClient;
import org.nakhoda.scheduler.device.AllocatedDeviceShare;
import org.nakhoda.scheduler.device.DeviceCache;
import org.nakhoda.scheduler.device.ExtendedResourceClaim;
import org.nakhoda.scheduler.plugin.DynamicResources;
import org.nakhoda.scheduler.snapshot.PodInfo;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes into resource claims which devices they have and who uses them. */
public final class DeviceBinder implements DynamicResources.Binder {
    /** Pods that share a claim are bound side by side. */
    private static final int ATTEMPTS = 10;

    private final KubernetesClient client;
    private final DeviceCache cache;
    private final InstantSource clock;

    public DeviceBinder(KubernetesClient client, DeviceCache cache, InstantSource clock) {
        this.client = client;
        this.cache = cache;
        this.clock = clock;
    }

    @Override
    public void make(ExtendedResourceClaim extended, PodInfo pod) {
        if (cache.claim(ObjectName.of(extended.claim())).isEmpty()) {
            cache.setClaim(
                    client.resource(extended.claim())
                            .createOr(there -> client.resource(extended.claim()).get()),
                    true);
        }
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("uid", pod.uid());
        patch.putObject("status").set("extendedResourceClaimStatus", json(extended.status()));
        new UntypedObjectClient(client).strategicPatch(DefaultBinder.path(pod) + "/status", patch);
    }

    @Override
    public void bind(ObjectName name, AllocationResult devices, PodInfo pod) {
        ResourceClaim claim = cache.claim(name).orElse(null);
        for (int attempt = 1; ; attempt++) {
            if (claim == null || OwnerReferences.isTerminating(claim)) {
                throw new IllegalStateException("the resource claim " + name + " was deleted");
            }
            try {
                cache.written(write(claim, devices, pod));
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == ATTEMPTS) {
                    throw e;
                }
                claim = client.resource(claim).get();
            }
        }
    }

    private ResourceClaim write(ResourceClaim claim, AllocationResult devices, PodInfo pod) {
        AllocationResult has = DeviceCache.allocation(claim);
        if (has != null
                && !AllocatedDeviceShare.of(has)
                        .toList()
                        .equals(AllocatedDeviceShare.of(devices).toList())) {
            throw new IllegalStateException(
                    "the resource claim " + ObjectName.of(claim) + " was allocated different devices");
        }
        List<ResourceClaimConsumerReference> consumers = new ArrayList<>(DeviceCache.consumers(claim));
        if (consumers.stream().anyMatch(consumer -> pod.uid().equals(consumer.getUid()))) {
            return claim;
        }
        consumers.add(new ResourceClaimConsumerReference(null, pod.name(), "pods", pod.uid()));
        return MergePatch.of(guarded(claim))
                .ifUnchanged()
                .set(body -> {
                    ObjectNode status = body.putObject("status").set("reservedFor", json(consumers));
                    if (has == null) {
                        status.set(
                                "allocation",
                                json(devices).asObject().put("allocationTimestamp", Timestamps.time(clock.instant())));
                    }
                })
                .send(client, "status");
    }

    /** It is not deleted before its devices are given back. */
    private ResourceClaim guarded(ResourceClaim claim) {
        List<String> finalizers = new ArrayList<>(claim.getMetadata().getFinalizers());
        if (finalizers.contains(ResourceClaimKind.FINALIZER)) {
            return claim;
        }
        finalizers.add(ResourceClaimKind.FINALIZER);
        return MergePatch.of(claim)
                .ifUnchanged()
                .metadata(metadata -> metadata.set("finalizers", json(finalizers)))
                .send(client);
    }

    private JsonNode json(Object value) {
        return Json.parse(client.getKubernetesSerialization().asJson(value));
    }
}
