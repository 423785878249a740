package org.nakhoda.node.spec;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.List;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.pod.PodResourceRequirements;

/** One size of huge pages, under its three names: the resource {@code hugepages-2Mi}, the medium {@code HugePages-2Mi}, the kernel's {@code 2MB}. */
public record HugePages(long pageBytes) {
    public static final String MEDIUM = "HugePages";

    private static final String RESOURCE = "hugepages-";
    private static final long KIB = 1 << 10;
    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;

    public String resource() {
        return RESOURCE + Quantity.ofBytes(pageBytes);
    }

    public String medium() {
        return MEDIUM + "-" + Quantity.ofBytes(pageBytes);
    }

    /** As in the files of control groups, and in CRI. */
    public String ofKernel() {
        if (pageBytes >= GIB) {
            return pageBytes / GIB + "GB";
        }
        return pageBytes >= MIB ? pageBytes / MIB + "MB" : pageBytes / KIB + "KB";
    }

    /** Those of the machine's sizes that a pod has asked for. */
    public static List<HugePages> of(Pod pod, Collection<HugePages> sizes) {
        ResourceList asked =
                PodResourceRequirements.of(pod.getSpec()).requests().positive();
        return sizes.stream().filter(size -> asked.has(size.resource())).toList();
    }
}
