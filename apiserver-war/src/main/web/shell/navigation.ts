import { html, nothing, type TemplateResult } from "lit";
import { kindAt, pluralOf } from "../api/kinds";
import type { Rights } from "../api/rights";
import type { Markup } from "../components/part";
import { listAt, type Place, pageAt } from "../components/places";
import { type Message, t } from "../text/messages";

/** The kinds of every day as "resource.group", some with the key that follows "g". */
const SECTIONS: readonly [Message, string[]][] = [
  [
    "Workloads",
    ["deployments.apps d", "statefulsets.apps", "daemonsets.apps", "jobs.batch j", "cronjobs.batch", "pods p"],
  ],
  ["Network", ["services s", "ingresses.networking.k8s.io", "networkpolicies.networking.k8s.io"]],
  ["Data", ["configmaps c", "secrets", "persistentvolumeclaims"]],
  ["Cluster", ["nodes n", "namespaces", "events e"]],
];

/** @param rights in the namespace */
export function navigation(place: Place, ns: string, rights: Rights, clusterRights: Rights): TemplateResult {
  const link = (address: string, words: string, current: boolean, key?: string): TemplateResult =>
    html`<a href=${address} aria-current=${current ? "page" : nothing} data-key=${key ? `g ${key}` : nothing}>${words}</a>`;
  const page = (name: string, words: string, key: string): TemplateResult =>
    link(pageAt(name, { ns }), words, place.page === name, key);
  const list = (entry: string): TemplateResult[] => {
    const [name = "", key] = entry.split(" ");
    const [resource = "", ...group] = name.split(".");
    const kind = kindAt(group.join("."), resource);
    if (!kind || !(kind.namespaced ? rights : clusterRights).may({ verb: "list", ...kind })) return [];
    return [link(listAt(kind, { ns }), pluralOf(kind), place.resource === resource && place.group === kind.group, key)];
  };
  const section = ([title, entries]: (typeof SECTIONS)[number]): Markup => {
    const links = entries.flatMap(list);
    return links.length
      ? html`<div role="group" aria-label=${t(title)}><span aria-hidden="true">${t(title)}</span>${links}</div>`
      : nothing;
  };
  const masters = clusterRights.may({ verb: "list", group: "nakhoda.org", resource: "masters" });
  return html`<nav aria-label=${t("Pages")}>
    <div>${page("", t("Overview"), "o")}${page("time", t("History"), "t")}</div>
    ${SECTIONS.map(section)}
    <div>${masters ? page("masters", t("Masters"), "m") : nothing}${page("kinds", t("All kinds"), "k")}</div>
  </nav>`;
}
