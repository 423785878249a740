/** The logs of a pod, or of all pods of a workload. */
import { html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { url } from "../api/http";
import { Live, watched } from "../api/live";
import { containersOf } from "../api/pods";
import type { List, Thing } from "../api/types";
import { choice, download, notice, Part, refusal, toggle, typed } from "../components/part";
import type { Subject } from "../object/subject";
import { type Message, t } from "../text/messages";
import "./lines";
import { type Line, MOST_LINES, MOST_STREAMS, Reader } from "./reader";

const DRAW_MILLIS = 200;

const SPANS: readonly [string, Message][] = [
  ["tailLines=1000", "The last 1,000 lines"],
  ["sinceSeconds=300", "The last 5 minutes"],
  ["sinceSeconds=3600", "The last hour"],
  ["sinceSeconds=86400", "The last day"],
  [`tailLines=${MOST_LINES}`, "Everything"],
];

const unfoldings = new WeakMap<Line, Line[]>();

/** A line of JSON as a line for each field. */
function unfolded(line: Line): Line | Line[] {
  if (!line.text.startsWith("{")) return line;
  let rows = unfoldings.get(line);
  try {
    rows ??= JSON.stringify(JSON.parse(line.text), null, 2)
      .split("\n")
      .map((text) => ({ ...line, text }));
  } catch {
    rows = [line];
  }
  unfoldings.set(line, rows);
  return rows;
}

/** Capitals count only if it has some. What is no expression yet, such as "a(", is looked for as it is. */
function patternOf(words: string): RegExp | undefined {
  if (!words) return undefined;
  const flags = /[A-Z]/.test(words.replace(/\\./g, "")) ? "" : "i";
  try {
    return new RegExp(words, flags);
  } catch {
    return new RegExp(words.replace(/[^\w\s]/g, "\\$&"), flags);
  }
}

@customElement("nk-logs")
export class Logs extends Part {
  @property({ attribute: false }) subject!: Subject;
  @state() private container = "";
  @state() private span = SPANS[0]?.[0] ?? "";
  @state() private previous = false;
  @state() private following = true;
  @state() private unfolding = false;
  @state() private pattern: RegExp | undefined;
  @state() private lines: Line[] = [];

  private reader: Reader | undefined;
  private timer = 0;
  private told = "";
  private matching: Line[] = [];
  private rows: Line[] = [];

  private readonly selected = new Live<List>(this, () => {
    const { kind, thing, related } = this.subject;
    if (kind.resource === "pods" || !related?.podSelector) return undefined;
    return watched(url(`/api/v1/namespaces/${thing.metadata.namespace}/pods`, { labelSelector: related.podSelector }));
  });

  /** The newest first. */
  private get pods(): Thing[] {
    const made = (pod: Thing): string => pod.metadata.creationTimestamp ?? "";
    if (this.subject.kind.resource === "pods") return [this.subject.thing];
    return this.selected.value?.items.toSorted((a, b) => made(b).localeCompare(made(a))) ?? [];
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.timer = window.setInterval(() => this.gather(), DRAW_MILLIS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearInterval(this.timer);
    this.reader?.close();
  }

  private gather(): void {
    const reader = this.reader;
    if (!reader) return;
    reader.follow(this.pods);
    if (reader.settle()) this.lines = reader.lines;
    const told = [reader.passedOver, ...reader.faults.values()].join();
    if (told !== this.told) this.requestUpdate();
    this.told = told;
  }

  protected override willUpdate(changed: PropertyValues): void {
    if (!this.reader || ["container", "span", "previous"].some((name) => changed.has(name))) {
      this.reader?.close();
      this.reader = new Reader({
        container: this.container,
        previous: this.previous,
        since: Object.fromEntries(new URLSearchParams(this.span)),
      });
      this.reader.follow(this.pods);
      this.lines = [];
    }
    if (["lines", "pattern", "unfolding"].some((name) => changed.has(name))) {
      const pattern = this.pattern;
      this.matching = pattern ? this.lines.filter((line) => pattern.test(line.text)) : this.lines;
      this.rows = this.unfolding ? this.matching.flatMap(unfolded) : this.matching;
    }
  }

  private save(): void {
    const texts = this.matching.map(({ time, origin, text }) => `${time} ${origin.pod}/${origin.container} ${text}\n`);
    download(`${this.subject.thing.metadata.name}.log`, new Blob([texts.join("")]));
  }

  override render(): unknown {
    const names = [...new Set(this.pods.flatMap(containersOf).map((one) => one.container.name))];
    const own = `${this.subject.thing.metadata.name}-`;
    const ofPods = this.subject.kind.resource !== "pods";
    const label = ({ origin }: Line): string =>
      [ofPods ? origin.pod.replace(own, "") : "", names.length > 1 && !this.container ? origin.container : ""]
        .filter(Boolean)
        .join("/");
    const count = this.pattern
      ? t("{matching} of {count} lines", { matching: this.matching.length, count: this.lines.length })
      : t("{count} line|{count} lines", { count: this.lines.length });
    return html`<div class="tools">
        <input type="search" data-key="f" aria-label=${t("Search by regular expression")} placeholder=${t("Search by regular expression")}
          @input=${(event: Event) => (this.pattern = patternOf(typed(event)))}>
        ${names.length > 1 ? choice(t("Container"), [["", t("All containers")], ...names.map((name) => [name, name] as const)], this.container, (name) => (this.container = name)) : nothing}
        ${choice(
          t("Since"),
          SPANS.map(([value, words]) => [value, t(words)]),
          this.span,
          (span) => (this.span = span),
        )}
        ${toggle(t("Follow"), this.following, (on) => (this.following = on))}
        ${toggle(t("Previous run"), this.previous, (on) => (this.previous = on))}
        ${toggle(t("Expand JSON"), this.unfolding, (on) => (this.unfolding = on))}
        <span class="gap"></span><span class="quiet">${count}</span>
        <button @click=${this.save}>${t("Download")}</button>
      </div>
      ${refusal(this.selected.fault)}
      ${[...(this.reader?.faults ?? [])].slice(0, 3).map(([name, message]) => notice(`${name}: ${message}`))}
      ${this.reader?.passedOver ? notice(t("Showing the logs of the newest {most} containers; {count} more are omitted.", { most: MOST_STREAMS, count: this.reader.passedOver })) : nothing}
      <nk-lines .lines=${this.rows} .pattern=${this.pattern} .label=${label} .following=${this.following} @left=${() => (this.following = false)}></nk-lines>`;
  }
}
