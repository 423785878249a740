package org.nakhoda.api.storage;

import org.nakhoda.api.catalogue.Columns;
import org.nakhoda.api.catalogue.JsonTree;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;

/** How much a driver can still provide, and where. */
public final class CsiStorageCapacityKind {
    private CsiStorageCapacityKind() {}

    public static ResourceType declare() {
        return ResourceType.of("storage.k8s.io", "v1", "CSIStorageCapacity")
                .plural("csistoragecapacities")
                .updateNeedsRevision()
                .schema(BuiltinSchemas.of("io.k8s.api.storage.v1.CSIStorageCapacity"))
                .strategy(new CsiStorageCapacityStrategy())
                .columns(
                        Columns.NAME,
                        Columns.text(
                                "StorageClassName",
                                "The storage class that the capacity is for",
                                o -> JsonTree.text(o, "storageClassName")),
                        Columns.text("Capacity", "Available capacity", o -> JsonTree.scalar(o.path("capacity"))))
                .build();
    }
}
