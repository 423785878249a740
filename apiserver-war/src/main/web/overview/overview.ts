/** The first page: what is well and what is not. */
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { listableKinds, pluralOf } from "../api/kinds";
import { Live, view } from "../api/live";
import type { Counts, Health, Judged } from "../api/types";
import { badge, bar, mark, STATES, sum, wordFor } from "../components/health";
import { AgeingPart, card, type Markup, notice, prose, shown, table } from "../components/part";
import { linkTo, listAt, NODES, objectAt, PODS, pageAt, refAt } from "../components/places";
import { heading } from "../components/title";
import { brief } from "../text/brief";
import { t } from "../text/messages";
import { age, bytes, cores, number } from "../text/units";
import "../usage/usage";

interface Room {
  allocatable: number;
  requested: number;
}

interface Cluster {
  counts: Record<string, Counts>;
  nodes: { name: string; health: Health; reason: string; pods: Counts; cpu: Room; memory: Room }[];
  namespaces: { name: string; pods: Counts; workloads: Judged[]; more: number }[];
  problems: (Judged & { message: string; since?: string })[];
}

const ALWAYS_SHOWN = ["nodes", "pods", "deployments"];

@customElement("nk-overview")
export class Overview extends AgeingPart {
  @property() namespace = "";
  private readonly cluster = new Live<Cluster>(this, () => view("overview", { namespace: this.namespace }));

  override render(): unknown {
    return html`<header class="page">${heading(t("Overview"), this.namespace)}</header>
      ${shown(this.cluster, (cluster) =>
        Object.keys(cluster.counts).length
          ? html`<div class="tiles">${Object.entries(cluster.counts).map(([resource, counts]) => this.tile(resource, counts))}</div>
            ${problems(cluster)}
            <nk-usage .of=${{ namespace: this.namespace }}></nk-usage>
            ${workloads(cluster)} ${this.namespace ? nothing : nodes(cluster)}`
          : notice(
              t(
                "You may list neither nodes nor workloads here. The role “view” in a namespace would show you its applications.",
              ),
            ),
      )}`;
  }

  private tile(resource: string, counts: Counts): Markup {
    const kind = listableKinds().find((one) => one.resource === resource);
    if (!kind || (!sum(counts) && !ALWAYS_SHOWN.includes(resource))) return nothing;
    const ns = this.namespace;
    return html`<div class="card tile">
      <a class="sum" href=${listAt(kind, { ns })}><span>${pluralOf(kind)}</span> <b>${number(sum(counts))}</b></a>
      ${bar(counts)}
      <p>${STATES.filter((health) => counts[health]).map(
        (health) =>
          html`<a href=${listAt(kind, { ns, health })}>${badge(health, `${number(counts[health])} ${wordFor(health)}`)}</a>`,
      )}</p>
    </div>`;
  }
}

function problems({ problems }: Cluster): TemplateResult {
  if (!problems.length) return html`<p class="notice ok">${badge("ok", t("Nothing needs attention."))}</p>`;
  return card(
    t("Needs attention"),
    table(
      t("Needs attention"),
      [t("Object"), t("Namespace"), t("State"), t("Since"), t("Problem")],
      problems.map((one) => [
        linkTo(one),
        one.namespace,
        badge(one.health, one.reason),
        age(one.since),
        prose(brief(one.message)),
      ]),
    ),
  );
}

function workloads({ namespaces }: Cluster): TemplateResult {
  const used = namespaces.filter((one) => one.workloads.length);
  const chip = (one: Judged): TemplateResult =>
    html`<a class="chip ${one.health}" href=${refAt(one)} title="${one.kind} ${one.reason}">${mark(one.health)}${one.name}</a>`;
  const row = ({
    name,
    pods,
    workloads,
    more,
  }: Cluster["namespaces"][number]): TemplateResult => html`<div class="namespace">
    <div>
      <a href=${pageAt("", { ns: name })}><strong>${name}</strong></a>
      <a class="quiet" href=${listAt(PODS, { ns: name })}>${t("{count} pod|{count} pods", { count: sum(pods) })}</a>
      ${bar(pods)}
    </div>
    <p class="chips">${workloads.map(chip)}${more ? html`<span class="quiet">${t("and {count} more", { count: more })}</span>` : nothing}</p>
  </div>`;
  return card(
    t("Workloads"),
    used.length
      ? used.map(row)
      : html`<p class="quiet">${t("Nothing runs here yet. Run an image, or drop a YAML file on this page.")}</p>`,
  );
}

function nodes({ nodes }: Cluster): Markup {
  if (!nodes.length) return nothing;
  const room = (words: string, { requested, allocatable }: Room, unit: (amount: number) => string): TemplateResult =>
    html`<span class="room"><span>${words}</span><span>${unit(requested)} / ${unit(allocatable)}</span>
      <span class="bar" aria-hidden="true"><i style="width: ${Math.min(100, (100 * requested) / (allocatable || 1))}%"></i></span></span>`;
  return card(
    "Nodes",
    html`<div class="nodes">${nodes.map(
      (node) => html`<a class="node ${node.health}" href=${objectAt(NODES, "", node.name)}>
        <span><strong>${node.name}</strong>${badge(node.health, node.reason)}</span>
        ${room("CPU", node.cpu, cores)}${room(t("Memory"), node.memory, bytes)}
        <span class="quiet">${t("{count} pod|{count} pods", { count: sum(node.pods) })}
          ${node.pods.failing ? badge("failing", `${number(node.pods.failing)} ${wordFor("failing")}`) : nothing}</span>
      </a>`,
    )}</div>`,
    html`<span class="quiet">${t("requested / allocatable")}</span>`,
  );
}
