/** What would become of the pods after a change: the scheduler tries it on a copy of the cluster. */
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { Fault, get, pause, send } from "../api/http";
import { Live, once } from "../api/live";
import { rightsIn } from "../api/rights";
import type { Health, Thing } from "../api/types";
import { ask } from "../components/dialog";
import { badge } from "../components/health";
import { Part, prose, shown, table } from "../components/part";
import { brief } from "../text/brief";
import { type Message, t } from "../text/messages";

const PATH = "/apis/nakhoda.org/v1/whatifs";
const TYPING_MILLIS = 300;
const MOST_ROWS = 50;

type Fate = "moves" | "starts" | "waits" | "evicted";

export type Supposition =
  | { drain: string }
  | { addNodeLike: string }
  | { scale: { kind: string; namespace: string; name: string; replicas: number } };

interface Outcome extends Partial<Record<Fate, number>> {
  phase?: string;
  message?: string;
  pods?: { fate: Fate; namespace: string; name: string; to?: string; message?: string }[];
}

const FATES: Record<Fate, [Health, Message]> = {
  waits: ["failing", "would be unschedulable"],
  evicted: ["idle", "would be evicted"],
  moves: ["busy", "would move"],
  starts: ["ok", "would start"],
};

async function outcomeOf(spec: Supposition, signal: AbortSignal): Promise<Outcome | string> {
  const lacking = (await rightsIn("")).lack({ verb: "create", group: "nakhoda.org", resource: "whatifs" });
  if (lacking) return `${t("The placement of the pods cannot be simulated.")} ${lacking}`;
  await pause(TYPING_MILLIS);
  signal.throwIfAborted();
  const asked = await send<Thing>("POST", PATH, { metadata: { generateName: "asked-" }, spec });
  const path = `${PATH}/${asked.metadata.name}`;
  try {
    for (;;) {
      const { status = {} } = await get<{ status?: Outcome }>(path, { signal });
      if (status.phase === "Failed") throw new Fault(-1, status.message ?? "");
      if (status.phase) return status;
      await pause(200);
    }
  } finally {
    // else the scheduler deletes it after ten minutes
    await send("DELETE", path).catch(() => undefined);
  }
}

function told(outcome: Outcome): TemplateResult {
  const counts = Object.entries(FATES).filter(([fate]) => outcome[fate as Fate]);
  if (!counts.length) return html`<p>${t("No pod would move, start, wait or be evicted.")}</p>`;
  const rows = (outcome.pods ?? [])
    .slice(0, MOST_ROWS)
    .map((pod) => [
      `${pod.namespace}/${pod.name}`,
      badge(FATES[pod.fate][0], t(FATES[pod.fate][1])),
      prose(pod.to || brief(pod.message)),
    ]);
  return html`<p class="chips">${counts.map(([fate, [health, words]]) => badge(health, `${outcome[fate as Fate]} × ${t(words)}`))}</p>
    ${rows.length ? table(t("What if"), ["Pod", t("Outcome"), t("Node or reason")], rows) : nothing}`;
}

@customElement("nk-what-if")
export class WhatIf extends Part {
  @property({ attribute: false }) spec!: Supposition;
  private readonly outcome = new Live(this, () =>
    once(JSON.stringify(this.spec), (signal) => outcomeOf(this.spec, signal)),
  );

  override render(): unknown {
    return html`<h3>${t("What if")}</h3>
      ${shown(this.outcome, (outcome) => (typeof outcome === "string" ? html`<p class="quiet">${outcome}</p>` : told(outcome)))}`;
  }
}

export function oneMoreNode(node: string): void {
  ask({
    title: t("What if there were one more node like {node}?", { node }),
    wide: true,
    body: () =>
      html`<nk-what-if .spec=${{ addNodeLike: node }}></nk-what-if><p class="quiet">${t("This is a simulation; nothing is changed.")}</p>`,
  });
}
