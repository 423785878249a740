/** A pod's containers of all three sorts, each with its status. */
import type { Container, ContainerStatus, Thing } from "./types";

export interface Contained {
  container: Container;
  sort: "init" | "main" | "debug";
  status: ContainerStatus | undefined;
}

export function containersOf(pod: Thing): Contained[] {
  const { spec = {}, status = {} } = pod;
  const of = (sort: Contained["sort"], containers: Container[] = [], statuses: ContainerStatus[] = []): Contained[] =>
    containers.map((container) => ({ container, sort, status: statuses.find((one) => one.name === container.name) }));
  return [
    ...of("main", spec.containers, status.containerStatuses),
    ...of("init", spec.initContainers, status.initContainerStatuses),
    ...of("debug", spec.ephemeralContainers, status.ephemeralContainerStatuses),
  ];
}

/** The names of those in which a command can be run, the one that kubectl would take first. */
export function runningIn(pod: Thing): string[] {
  const first = pod.metadata.annotations?.["kubectl.kubernetes.io/default-container"];
  return containersOf(pod)
    .filter((one) => one.status?.state?.running)
    .map((one) => one.container.name)
    .sort((a, b) => Number(b === first) - Number(a === first));
}

export function podPath(pod: Thing, subresource: string): string {
  return `/api/v1/namespaces/${pod.metadata.namespace}/pods/${pod.metadata.name}/${subresource}`;
}
