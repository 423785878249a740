package org.nakhoda.api.storage;

import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.schema.BuiltinSchemas;

/** A way of providing volumes. */
public final class StorageClassKind {
    private StorageClassKind() {}

    public static ResourceType declare() {
        return ResourceType.of("storage.k8s.io", "v1", "StorageClass")
                .plural("storageclasses")
                .shortNames("sc")
                .clusterScoped()
                .schema(BuiltinSchemas.of("io.k8s.api.storage.v1.StorageClass"))
                .strategy(new StorageClassStrategy())
                .columns(
                        new Column(
                                "Name",
                                "string",
                                "name",
                                "Name of the class, marked if it is the default",
                                0,
                                (o, now) -> ColumnFactories.node(StorageClassStrategy.shownName(o))),
                        ColumnFactories.text(
                                "Provisioner",
                                "The provisioner of the volumes",
                                o -> JsonTreeAccessors.text(o, "provisioner")),
                        ColumnFactories.text(
                                "ReclaimPolicy",
                                "What happens to released volumes",
                                o -> JsonTreeAccessors.text(o, "reclaimPolicy")),
                        ColumnFactories.text(
                                "VolumeBindingMode",
                                "When volumes are bound",
                                o -> JsonTreeAccessors.text(o, "volumeBindingMode")),
                        ColumnFactories.text(
                                "AllowVolumeExpansion",
                                "Whether volumes can grow",
                                o -> Boolean.toString(JsonTreeAccessors.flag(o, "allowVolumeExpansion"))),
                        ColumnFactories.AGE)
                .build();
    }
}
