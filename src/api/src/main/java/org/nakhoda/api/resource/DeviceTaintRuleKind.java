package org.nakhoda.api.resource;

import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.schema.BuiltinSchemas;
import tools.jackson.databind.node.ObjectNode;

/** A taint that an administrator puts on devices, whichever driver publishes them. */
public final class DeviceTaintRuleKind {
    public static final GroupResource RESOURCE = new GroupResource("resource.k8s.io", "devicetaintrules");

    private DeviceTaintRuleKind() {}

    public static ResourceType declare() {
        return ResourceType.of(RESOURCE.group(), "v1", "DeviceTaintRule")
                .plural(RESOURCE.resource())
                .clusterScoped()
                .subresources("status")
                .updateNeedsRevision()
                .schema(BuiltinSchemas.of("io.k8s.api.resource.v1.DeviceTaintRule"))
                .strategy(new DeviceTaintRuleStrategy())
                .columns(
                        ColumnFactories.NAME,
                        ColumnFactories.text("Key", "The taint's key", o -> taint(o, "key")),
                        ColumnFactories.text("Value", "The taint's value", o -> taint(o, "value")),
                        ColumnFactories.text("Effect", "None, NoSchedule or NoExecute", o -> taint(o, "effect")),
                        ColumnFactories.timed(
                                "TimeAdded",
                                "Time since the taint was added",
                                (o, now) -> ColumnFactories.age(taint(o, "timeAdded"), now)),
                        ColumnFactories.AGE)
                .build();
    }

    private static String taint(ObjectNode rule, String field) {
        return JsonTreeAccessors.text(rule.path("spec"), "taint", field);
    }
}
