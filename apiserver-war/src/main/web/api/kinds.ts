/** The kinds that the cluster serves, by discovery. */
import { get } from "./http";
import type { Thing } from "./types";

export interface Kind {
  group: string;
  version: string;
  resource: string;
  kind: string;
  namespaced: boolean;
  verbs: string[];
  shortNames: string[];
  subresources: string[];
}

interface Discovery {
  items?: {
    metadata: { name?: string };
    versions: {
      version: string;
      resources?: {
        resource: string;
        responseKind?: { kind: string };
        scope: string;
        verbs?: string[];
        shortNames?: string[];
        subresources?: { subresource: string }[];
      }[];
    }[];
  }[];
}

const AGGREGATED = { headers: { Accept: "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList" } };

/** Of each kind the preferred version comes first. */
let known: Kind[] = [];

export async function discover(): Promise<void> {
  const documents = await Promise.all(["/api", "/apis"].map((path) => get<Discovery>(path, AGGREGATED)));
  known = documents
    .flatMap((document) => document.items ?? [])
    .flatMap((group) =>
      group.versions.flatMap(({ version, resources = [] }) =>
        resources.map((one) => ({
          group: group.metadata.name ?? "",
          version,
          resource: one.resource,
          kind: one.responseKind?.kind ?? "",
          namespaced: one.scope === "Namespaced",
          verbs: one.verbs ?? [],
          shortNames: one.shortNames ?? [],
          subresources: one.subresources?.map((sub) => sub.subresource) ?? [],
        })),
      ),
    );
}

export function kindAt(group: string, resource: string): Kind | undefined {
  return known.find((kind) => kind.group === group && kind.resource === resource);
}

export function kindOf({ apiVersion, kind }: Pick<Thing, "apiVersion" | "kind">): Kind | undefined {
  return known.find((one) => one.kind === kind && apiVersionOf(one) === apiVersion);
}

export function listableKinds(): Kind[] {
  return known.filter((kind) => kind.verbs.includes("list") && kindAt(kind.group, kind.resource) === kind);
}

export function apiVersionOf(kind: Kind): string {
  return kind.group ? `${kind.group}/${kind.version}` : kind.version;
}

export function groupOf(apiVersion: string): string {
  return apiVersion.includes("/") ? apiVersion.slice(0, apiVersion.indexOf("/")) : "";
}

/** Whether it is one of these of Kubernetes' own, and no custom kind of the same name. */
export function isBuiltIn(kind: Kind, ...names: string[]): boolean {
  return names.includes(kind.kind) && (!kind.group.includes(".") || kind.group === "networking.k8s.io");
}

/** "NetworkPolicies", of the kind NetworkPolicy and the resource networkpolicies. */
export function pluralOf({ kind, resource }: Pick<Kind, "kind" | "resource">): string {
  let shared = 0;
  while (shared < kind.length && kind[shared]?.toLowerCase() === resource[shared]) shared++;
  return kind.slice(0, shared) + resource.slice(shared);
}

export function pathOf(kind: Kind, namespace = "", name = ""): string {
  const within = kind.namespaced && namespace ? `/namespaces/${encodeURIComponent(namespace)}` : "";
  const one = name ? `/${encodeURIComponent(name)}` : "";
  return `/${kind.group ? "apis" : "api"}/${apiVersionOf(kind)}${within}/${kind.resource}${one}`;
}

export function pathTo(kind: Kind, thing: Thing): string {
  return pathOf(kind, thing.metadata.namespace, thing.metadata.name);
}
