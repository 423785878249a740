/** A window on a long list of lines: only those in sight are elements. */
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { Part } from "../components/part";
import { t } from "../text/messages";
import { clock } from "../text/units";
import type { Line } from "./reader";

/** As in the stylesheet. */
const HEIGHT = 18;
const SPARE = 20;
const SHADES = 6;
const MOST_MARKS = 50;

function marked(text: string, pattern: RegExp | undefined): unknown {
  if (!pattern) return text;
  const pieces: unknown[] = [];
  let at = 0;
  for (const found of text.matchAll(new RegExp(pattern, `${pattern.flags}g`))) {
    if (pieces.length > 2 * MOST_MARKS) break;
    if (!found[0]) continue;
    pieces.push(text.slice(at, found.index), html`<mark>${found[0]}</mark>`);
    at = found.index + found[0].length;
  }
  return [...pieces, text.slice(at)];
}

/** Says by the event "left" that somebody has scrolled away from the end that it follows. */
@customElement("nk-lines")
export class Lines extends Part {
  @property({ attribute: false }) lines: Line[] = [];
  @property({ attribute: false }) pattern: RegExp | undefined;
  @property({ attribute: false }) label: (line: Line) => string = () => "";
  @property({ type: Boolean }) following = true;

  private lastTop = 0;

  private get window(): HTMLElement | null {
    return this.querySelector(".lines");
  }

  private scrolled(): void {
    const { scrollTop = 0, scrollHeight = 0, clientHeight = 0 } = this.window ?? {};
    if (this.following && scrollTop < this.lastTop && scrollTop + clientHeight < scrollHeight - HEIGHT)
      this.dispatchEvent(new Event("left"));
    this.lastTop = scrollTop;
    this.requestUpdate();
  }

  protected override updated(): void {
    if (this.following) this.window?.scrollTo({ top: this.window.scrollHeight });
  }

  override render(): TemplateResult {
    const count = Math.ceil(innerHeight / HEIGHT) + 2 * SPARE;
    const top = this.following ? this.lines.length : Math.floor((this.window?.scrollTop ?? 0) / HEIGHT) - SPARE;
    const first = Math.max(0, Math.min(top, this.lines.length - count));
    const row = (line: Line): TemplateResult => {
      const label = this.label(line);
      return html`<div><time title=${line.time}>${line.time ? clock(line.time) : ""}</time>${label ? html`<b class="shade-${line.origin.shade % SHADES}">${label}</b>` : nothing}<span>${marked(line.text, this.pattern)}</span></div>`;
    };
    return html`<div class="lines" tabindex="0" role="group" aria-label=${t("Logs")} @scroll=${this.scrolled}>
      <div style="height: ${this.lines.length * HEIGHT}px; padding-top: ${first * HEIGHT}px">${this.lines.slice(first, first + count).map(row)}</div>
    </div>`;
  }
}
