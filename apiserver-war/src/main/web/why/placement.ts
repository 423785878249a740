/** Why a pod waits, or why it is on its node: the scheduler's own account. */
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { Live, polled } from "../api/live";
import { podPath } from "../api/pods";
import { card, deed, type Markup, notice, Part, prose, shown, table } from "../components/part";
import { NODES, objectAt } from "../components/places";
import { lack, type Subject } from "../object/subject";
import { t } from "../text/messages";
import { ago, clock } from "../text/units";
import { oneMoreNode } from "./what-if";

interface Decision {
  time: string;
  node?: string;
  message?: string;
  nodes?: number;
  feasible?: number;
  candidates?: { node: string; total?: number; scores?: Record<string, number> }[];
  refusals?: { plugin: string; reasons?: string[]; count: number; nodes?: { name: string; remedy?: string }[] }[];
  nominatedNode?: string;
  victims?: string[];
  queue?: { wakesOn?: string[]; notAfter?: string };
}

const MOST_NODES = 20;

function node(name: string): TemplateResult {
  return html`<a href=${objectAt(NODES, "", name)}>${name}</a>`;
}

function refusals({ refusals = [] }: Decision): Markup {
  const rows = refusals.flatMap(({ plugin, reasons = [], count, nodes = [] }) => {
    const named = nodes
      .slice(0, MOST_NODES)
      .map((one) => [node(one.name), plugin, prose(reasons.join(", ")), prose(one.remedy)]);
    const more = count - named.length;
    return more > 0
      ? [...named, [t("and {count} more", { count: more }), plugin, prose(reasons.join(", ")), ""]]
      : named;
  });
  return rows.length
    ? table(t("Rejected nodes"), [t("Rejected node"), t("Plugin"), t("Reason"), t("Remedy")], rows)
    : nothing;
}

function scores({ candidates = [] }: Decision): Markup {
  if (candidates.length < 2) return nothing;
  const rules = Object.keys(candidates[0]?.scores ?? {});
  return table(
    t("Scores"),
    [t("Scores"), ...candidates.map((one) => one.node)],
    [
      ...rules.map((rule) => [rule, ...candidates.map((one) => one.scores?.[rule] ?? 0)]),
      [html`<strong>${t("Total")}</strong>`, ...candidates.map((one) => html`<strong>${one.total ?? 0}</strong>`)],
    ],
  );
}

@customElement("nk-placement")
export class Placement extends Part {
  @property({ attribute: false }) subject!: Subject;

  private readonly account = new Live<{ decisions?: Decision[] }>(this, () => {
    const { thing } = this.subject;
    return lack(this.subject, "get", "scheduling")
      ? undefined
      : polled(podPath(thing, "scheduling"), thing.spec?.nodeName ? 10_000 : 2000);
  });

  override render(): unknown {
    const placed = this.subject.thing.spec?.nodeName;
    const lacking = lack(this.subject, "get", "scheduling");
    const body = lacking
      ? html`${this.lastTold()}${notice(`${lacking} ${t("The role nakhoda:scheduling-reader grants it.")}`)}`
      : shown(this.account, ({ decisions = [] }) =>
          placed ? this.placed(placed, decisions[0]) : this.pending(decisions[0]),
        );
    return card(placed ? t("Why it is on {node}", { node: placed }) : t("Why it is pending"), body);
  }

  private lastTold(): Markup {
    const told = this.subject.thing.status?.conditions?.find((one) => one.type === "PodScheduled")?.message;
    return told ? html`<p>${told}</p>` : nothing;
  }

  private placed(name: string, decision: Decision | undefined): TemplateResult {
    if (decision?.node !== name) {
      return html`<p class="quiet">${t("No scheduling decision is recorded: the pod set spec.nodeName, another scheduler placed it, or the decision predates the current leader.")}</p>`;
    }
    const values = { count: decision.feasible ?? 0, all: decision.nodes ?? 0 };
    return html`<p>${t("It was the only feasible node found among {all}.|It was the best of {count} feasible nodes found among {all}.", values)}</p>
      ${scores(decision)}${refusals(decision)}`;
  }

  private pending(decision: Decision | undefined): TemplateResult {
    const { spec } = this.subject.thing;
    if (spec?.schedulingGates?.length) {
      return html`<p>${t("It is not scheduled until these scheduling gates are removed: {gates}.", { gates: spec.schedulingGates.map((gate) => gate.name).join(", ") })}</p>`;
    }
    if (!decision)
      return html`<p>${t("No scheduling decision is recorded. Its scheduler is {name}.", { name: spec?.schedulerName })}</p>${this.lastTold()}`;
    const nearest = decision.refusals?.[0]?.nodes?.[0]?.name;
    const { wakesOn = [], notAfter } = decision.queue ?? {};
    const mayNotAsk = this.subject.rights.lack({ verb: "create", group: "nakhoda.org", resource: "whatifs" });
    return html`<p>${decision.refusals?.length ? t("No node fit at the last scheduling attempt, {ago}.", { ago: ago(decision.time) }) : decision.message}</p>
      ${refusals(decision)}
      ${decision.nominatedNode ? html`<p>${t("It is nominated for {node}, where pods are being preempted.", { node: decision.nominatedNode })} ${decision.victims?.join(", ")}</p>` : nothing}
      ${notAfter ? html`<p class="quiet">${t("Scheduling is retried at {time}, or earlier when: {changes}.", { time: clock(notAfter), changes: wakesOn.join("; ") })}</p>` : nothing}
      ${nearest ? html`<p>${deed(t("What if there were one more node like {node}?", { node: nearest }), mayNotAsk, () => oneMoreNode(nearest))}</p>` : nothing}`;
  }
}
