/** What an object is, in sentences. */
import { isBuiltIn, type Kind } from "../api/kinds";
import type { Spec, Thing } from "../api/types";
import { t } from "../text/messages";
import { ago } from "../text/units";

function images(spec: Spec | undefined): string {
  return [...new Set(spec?.containers?.map((container) => container.image))].join(", ");
}

function replicated({ spec, status }: Thing): string {
  const values = {
    count: spec?.replicas ?? 0,
    images: images(spec?.template?.spec),
    ready: status?.readyReplicas ?? 0,
  };
  return t(
    "Keeps {count} pod of {images} running. Ready: {ready}.|Keeps {count} pods of {images} running. Ready: {ready}.",
    values,
  );
}

function pod({ spec, status }: Thing): string {
  const values = { images: images(spec), node: spec?.nodeName, address: status?.podIP };
  if (!spec?.nodeName) return t("Will run {images}; not scheduled to a node yet.", values);
  if (status?.phase === "Succeeded" || status?.phase === "Failed")
    return t("Ran {images} on the node {node} and has terminated.", values);
  return `${t("Runs {images} on the node {node}.", values)} ${status?.podIP ? t("Its address is {address}.", values) : ""}`;
}

function service({ spec = {}, metadata }: Thing): string {
  const name = `${metadata.name}.${metadata.namespace}`;
  if (spec.externalName) return t("Makes {name} a DNS alias of {other}.", { name, other: spec.externalName });
  if (spec.clusterIP === "None")
    return t("A headless service: {name} resolves to the addresses of its pods.", { name });
  const outside = spec.ports?.flatMap((port) => port.nodePort ?? []).join(", ");
  const inside = t("Forwards traffic for {name} ({address}) on port {ports} to its pods.", {
    name,
    address: spec.clusterIP,
    ports: spec.ports?.map((port) => port.port).join(", "),
  });
  return outside ? `${inside} ${t("It is exposed on port {ports} of every node.", { ports: outside })}` : inside;
}

function node({ spec, status }: Thing): string {
  const { osImage, containerRuntimeVersion } = status?.nodeInfo ?? {};
  const taints = spec?.taints
    ?.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ""}:${effect}`)
    .join(", ");
  return [
    t("A node with {cpu} CPUs and capacity for {pods} pods.", { ...status?.allocatable }),
    osImage ? t("It runs {system} with {runtime}.", { system: osImage, runtime: containerRuntimeVersion }) : "",
    spec?.unschedulable ? t("It is cordoned: no new pods are scheduled here.") : "",
    taints ? t("Taints: {taints}.", { taints }) : "",
  ].join(" ");
}

function values({ data }: Thing): string {
  return t("Holds {count} value for pods to read.|Holds {count} values for pods to read.", {
    count: Object.keys(data ?? {}).length,
  });
}

const SAID: Record<string, (thing: Thing) => string> = {
  Pod: pod,
  Service: service,
  Node: node,
  Deployment: replicated,
  StatefulSet: replicated,
  ReplicaSet: replicated,
  ReplicationController: replicated,
  ConfigMap: values,
  Secret: values,
  DaemonSet: ({ spec, status }) =>
    t("Runs {images} on every eligible node. Ready: {ready} of {all}.", {
      images: images(spec?.template?.spec),
      ready: status?.numberReady ?? 0,
      all: status?.desiredNumberScheduled ?? 0,
    }),
  Job: ({ spec, status }) =>
    t("Runs {images} to completion. Succeeded: {done} of {all}. Failed: {failed}.", {
      images: images(spec?.template?.spec),
      done: status?.succeeded ?? 0,
      all: spec?.completions ?? 1,
      failed: status?.failed ?? 0,
    }),
  CronJob: ({ spec, status }) =>
    [
      t("Starts a job on the schedule “{schedule}”.", { schedule: spec?.schedule }),
      status?.lastScheduleTime ? t("The last job started {ago}.", { ago: ago(status.lastScheduleTime) }) : "",
      spec?.suspend ? t("It is suspended.") : "",
    ].join(" "),
  PersistentVolumeClaim: ({ spec, status }) =>
    t("Requests {size} of storage of the class {name}. Status: {phase}.", {
      size: spec?.resources?.requests?.storage,
      name: spec?.storageClassName ?? "–",
      phase: status?.phase,
    }),
  Ingress: ({ spec }) =>
    t("Routes requests for {hosts} to services.", {
      hosts: spec?.rules?.map((rule) => rule.host ?? "*").join(", ") ?? "*",
    }),
};

/** Undefined for a kind of which only its schema can tell. */
export function inWords(kind: Kind, thing: Thing): string | undefined {
  return isBuiltIn(kind, ...Object.keys(SAID)) ? SAID[kind.kind]?.(thing) : undefined;
}
