/** The smaller cards of an object's summary. Each is absent where it would be empty. */
import { html, nothing, type TemplateResult } from "lit";
import { openPort } from "../actions/port";
import { isBuiltIn } from "../api/kinds";
import { type Contained, containersOf } from "../api/pods";
import type { KubeEvent, Related, Texts, Thing } from "../api/types";
import { badge } from "../components/health";
import { card, deed, type Markup, prose, table } from "../components/part";
import { linkTo } from "../components/places";
import { type Message, t } from "../text/messages";
import { age } from "../text/units";
import { lack, type Subject } from "./subject";

const MOST_EVENTS = 20;
const LONG = 120;

const RELATIONS: Record<string, Message> = {
  service: "Exposed by",
  ingress: "Exposed by",
  claim: "Storage",
  volume: "Storage",
  policy: "Network policies",
  budget: "Disruption budgets",
  scaler: "Scaled by",
  config: "Configuration",
  account: "Service account",
  node: "Runs on",
  user: "Used by",
};

function titled(title: string, heads: string[], rows: unknown[][]): Markup {
  return rows.length ? card(title, table(title, heads, rows)) : nothing;
}

export function conditions({ status }: Thing): Markup {
  const all = Array.isArray(status?.conditions) ? status.conditions : [];
  return titled(
    t("Conditions"),
    [t("Condition"), t("State"), t("Since"), t("Reason"), t("Message")],
    all.map((one) => [one.type, one.status, age(one.lastTransitionTime), one.reason, prose(one.message)]),
  );
}

export function lastSeen(event: KubeEvent): string {
  return (
    event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp ?? ""
  );
}

export function events(all: KubeEvent[] = []): Markup {
  const newest = all.toSorted((a, b) => lastSeen(b).localeCompare(lastSeen(a))).slice(0, MOST_EVENTS);
  return titled(
    "Events",
    [t("Reason"), t("Last seen"), t("Count"), t("Message")],
    newest.map((one) => [
      one.type === "Warning" ? badge("failing", one.reason) : one.reason,
      age(lastSeen(one)),
      one.series?.count ?? one.count ?? 1,
      prose(one.message),
    ]),
  );
}

function stateOf({ status, sort }: Contained): Markup {
  const { running, waiting, terminated } = status?.state ?? {};
  if (running)
    return status?.ready || sort === "debug" ? badge("ok", "Running") : badge("busy", t("Running, not ready"));
  if (terminated) return badge(terminated.exitCode ? "failing" : "idle", terminated.reason);
  return badge(/Err|BackOff|Invalid/.test(waiting?.reason ?? "") ? "failing" : "busy", waiting?.reason);
}

export function containers(pod: Thing): Markup {
  const amounts = (of: Texts = {}): string =>
    Object.entries(of)
      .map((amount) => amount.join(" "))
      .join(", ") || "–";
  return titled(
    t("Containers"),
    [t("Name"), t("State"), t("Restarts"), t("Image"), t("Requests"), t("Limits")],
    containersOf(pod).map((one) => [
      html`${one.container.name} <span class="quiet">${one.sort === "main" ? "" : one.sort}</span>`,
      stateOf(one),
      one.status?.restartCount ?? 0,
      one.container.image,
      amounts(one.container.resources?.requests),
      amounts(one.container.resources?.limits),
    ]),
  );
}

export function ports(subject: Subject): Markup {
  const { kind, thing } = subject;
  if (!isBuiltIn(kind, "Pod", "Service") || (kind.kind === "Pod" && !thing.status?.podIP)) return nothing;
  const declared = [
    ...(thing.spec?.ports ?? []),
    ...(thing.spec?.containers ?? [])
      .flatMap((container) => container.ports ?? [])
      .map((one) => ({ ...one, port: one.containerPort })),
  ].filter((one) => (one.protocol ?? "TCP") === "TCP");
  const lacking = lack(subject, "get", "proxy");
  return card(
    t("Open in the browser"),
    html`<p class="chips">
      ${declared.map(({ port }) => deed(t("Port {port}", { port: String(port) }), lacking, () => openPort(subject, port)))}
      ${kind.kind === "Pod" ? deed(t("Another port…"), lacking, () => openPort(subject)) : nothing}
    </p>`,
  );
}

export function relations(related: Related | undefined): Markup {
  if (!related?.related.length) return nothing;
  const groups = Map.groupBy(related.related, (one) => RELATIONS[one.how] ?? "Related");
  const link = (one: Related["related"][number]): TemplateResult =>
    html`<span>${linkTo(one)} ${one.health === "failing" ? html`<span class="badge failing">${one.reason}</span>` : nothing}</span>`;
  return card(
    t("Related"),
    html`<dl class="facts">${[...groups].map(([how, members]) => html`<dt>${t(how)}</dt><dd class="chips">${members.map(link)}</dd>`)}</dl>`,
  );
}

export function marks({ metadata }: Thing): Markup {
  const labels = Object.entries(metadata.labels ?? {});
  const notes = Object.entries(metadata.annotations ?? {});
  if (!labels.length && !notes.length) return nothing;
  const note = (text: string): unknown =>
    text.length > LONG ? html`<details><summary>${text.slice(0, LONG / 2)}…</summary>${text}</details>` : text;
  return card(
    t("Labels and annotations"),
    html`<p class="chips">${labels.map(([name, value]) => html`<code class="chip">${name}=${value}</code>`)}</p>
      ${notes.length ? html`<dl class="facts">${notes.map(([name, text]) => html`<dt>${name}</dt><dd>${note(text)}</dd>`)}</dl>` : nothing}`,
  );
}

/** A Secret's values are folded away, so that they are not seen over a shoulder. */
export function data({ kind, thing }: Subject): Markup {
  if (!isBuiltIn(kind, "ConfigMap", "Secret") || !thing.data) return nothing;
  const secret = kind.kind === "Secret";
  const plain = (value: string): string =>
    secret ? new TextDecoder().decode(Uint8Array.from(atob(value), (letter) => letter.charCodeAt(0))) : value;
  return card(
    t("Data"),
    Object.entries(thing.data).map(
      ([key, value]) =>
        html`<details ?open=${!secret}><summary>${key}</summary><pre tabindex="0">${plain(value)}</pre></details>`,
    ),
  );
}
