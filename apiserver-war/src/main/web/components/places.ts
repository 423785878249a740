/** The console's addresses. All that a page shows is in its address, so that it can be sent to somebody. */
import { html, nothing, type TemplateResult } from "lit";
import { type Query, url } from "../api/http";
import { groupOf, type Kind } from "../api/kinds";
import type { Judged, Ref } from "../api/types";
import { mark } from "./health";

const CORE = "core";
const NO_NAMESPACE = "-";

export interface Place {
  page: string;
  group: string;
  resource: string;
  namespace: string;
  name: string;
  tab: string;
  query: Record<string, string>;
}

function decoded(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}

export function here(): Place {
  const [path = "", ...rest] = location.hash.replace(/^#\/?/, "").split("?");
  const [page = "", group = "", resource = "", namespace = "", name = "", tab = ""] = path.split("/").map(decoded);
  return {
    page,
    group: group === CORE ? "" : group,
    resource,
    namespace: namespace === NO_NAMESPACE ? "" : namespace,
    name,
    tab,
    query: Object.fromEntries(new URLSearchParams(rest.join("?"))),
  };
}

export function pageAt(page: string, query: Query = {}): string {
  return url(`#/${page}`, query);
}

export function listAt({ group, resource }: Pick<Kind, "group" | "resource">, query: Query = {}): string {
  return pageAt(`list/${group || CORE}/${resource}`, query);
}

export function objectAt(
  { group, resource }: Pick<Kind, "group" | "resource">,
  namespace = "",
  name = "",
  tab = "",
): string {
  const segments = [group || CORE, resource, namespace || NO_NAMESPACE, name, tab].filter(Boolean);
  return pageAt(`object/${segments.map(encodeURIComponent).join("/")}`);
}

export function refAt(ref: Ref): string {
  return objectAt({ group: groupOf(ref.apiVersion), resource: ref.resource }, ref.namespace, ref.name);
}

export const PODS = { group: "", resource: "pods" };
export const NODES = { group: "", resource: "nodes" };

export function go(address: string): void {
  location.hash = address;
}

/** Changes parameters of this page, without a new entry in the browser's history. */
export function adjust(query: Query): void {
  location.replace(url(location.hash.split("?")[0] || "#/", { ...here().query, ...query }));
}

export function linkTo(ref: Ref | Judged): TemplateResult {
  return html`<a class="ref" href=${refAt(ref)}>${"health" in ref ? mark(ref.health) : nothing}<span class="quiet">${ref.kind}</span> <span>${ref.name}</span></a>`;
}
