import { html, LitElement, nothing, type TemplateResult } from "lit";
import type { Fault } from "../api/http";
import type { Live } from "../api/live";
import { t } from "../text/messages";

export type Markup = TemplateResult | typeof nothing;

const AGEING_MILLIS = 5000;

/** An element of the console. It has no shadow root: one stylesheet holds for all. */
export class Part extends LitElement {
  protected override createRenderRoot(): HTMLElement {
    return this;
  }
}

/** One that shows ages, which change though nothing happens. */
export class AgeingPart extends Part {
  private timer = 0;

  override connectedCallback(): void {
    super.connectedCallback();
    this.timer = window.setInterval(() => this.requestUpdate(), AGEING_MILLIS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearInterval(this.timer);
  }
}

export function refusal(fault: Fault | undefined): Markup {
  if (!fault) return nothing;
  const [first, ...more] = fault.causes
    .filter((cause) => cause.field)
    .map((cause) => `${cause.field}: ${cause.message}`);
  // one wrong name is a fault of each field that repeats it
  const rest = html`<details><summary>${t("and {count} more", { count: more.length })}</summary>${more.join("\n")}</details>`;
  return html`<div class="notice failing" role="alert">${more.length ? html`${first}${rest}` : fault.message}</div>`;
}

export function notice(text: string): TemplateResult {
  return html`<p class="notice">${text}</p>`;
}

/** The answer, or why there is none. */
export function shown<T>(live: Live<T>, show: (value: T) => unknown): unknown {
  if (live.value !== undefined) return show(live.value);
  return live.fault ? refusal(live.fault) : html`<p class="quiet waiting" aria-busy="true">${t("Loading…")}</p>`;
}

export function card(title: string, body: unknown, beside: unknown = nothing): TemplateResult {
  return html`<section class="card"><header><h2>${title}</h2>${beside}</header>${body}</section>`;
}

/** A table that scrolls sideways where it is too wide, by the keyboard too. On a phone each row is a block. */
export function table(label: string, heads: readonly string[], rows: readonly (readonly unknown[])[]): TemplateResult {
  return html`<div class="scrolls" tabindex="0" role="group" aria-label=${label}>
    <table class="folds">
      <thead><tr>${heads.map((head) => html`<th scope="col">${head}</th>`)}</tr></thead>
      <tbody>${rows.map((row) => html`<tr>${row.map((cell, at) => html`<td data-head=${heads[at] ?? ""}>${cell}</td>`)}</tr>`)}</tbody>
    </table>
  </div>`;
}

/** Text that may be long, in a table's cell. */
export function prose(text: unknown): TemplateResult {
  return html`<span class="prose">${text}</span>`;
}

export function typed(event: Event): string {
  return (event.target as HTMLInputElement).value;
}

export function toggle(label: string, on: boolean, set: (on: boolean) => void): TemplateResult {
  return html`<button type="button" aria-pressed=${on} @click=${() => set(!on)}>${label}</button>`;
}

/** @param options each with its value and its words */
export function choice(
  label: string,
  options: readonly (readonly [string, string])[],
  chosen: string,
  set: (value: string) => void,
): TemplateResult {
  return html`<select aria-label=${label} @change=${(event: Event) => set(typed(event))}>
    ${options.map(([value, words]) => html`<option value=${value} .selected=${value === chosen}>${words}</option>`)}
  </select>`;
}

/** A button that stays to be seen where a permission is missing, and names that. */
export function deed(
  label: string,
  lack: string | undefined,
  run: () => void,
  style = "",
  key?: string,
): TemplateResult {
  return html`<button type="button" class=${style} data-key=${key ?? nothing} aria-disabled=${Boolean(lack)}
    title=${lack ?? nothing} @click=${() => (lack ? announce(lack) : run())}>${label}</button>`;
}

/** Says something in passing, at the page's foot. */
export function announce(text: string): void {
  if (!text) return;
  const line = document.createElement("p");
  line.textContent = text;
  document.querySelector("#announcements")?.replaceChildren(line);
  setTimeout(() => line.remove(), 6000);
}

export function download(name: string, content: Blob): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
