/** CPU and memory of the last hour. */
import { html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { type Query, url } from "../api/http";
import { Live, polled } from "../api/live";
import { later } from "../components/later";
import { card, Part } from "../components/part";
import { t } from "../text/messages";
import { bytes, cores } from "../text/units";

interface Hour {
  times: number[];
  cpu: (number | null)[];
  memory: (number | null)[];
  capacity: { cpu: number; memory: number } | null;
}

@customElement("nk-usage")
export class Usage extends Part {
  @property({ attribute: false }) of: Query = {};
  private readonly hour = new Live<Hour>(this, () => polled(url("/nakhoda/views/usage", this.of), 10_000));

  override render(): unknown {
    if (this.hour.fault?.code === 403) return nothing;
    return html`<div class="pair">${this.chart("CPU", "cpu", cores)}${this.chart(t("Memory"), "memory", bytes)}</div>`;
  }

  private chart(title: string, what: "cpu" | "memory", unit: (amount: number) => string): unknown {
    const hour = this.hour.value;
    const now = hour?.[what].findLast((value) => value !== null);
    if (!hour || now === undefined) {
      return card(title, html`<p class="quiet">${this.hour.fault?.message ?? (hour ? t("No metrics yet.") : "")}</p>`);
    }
    const words = hour.capacity ? t("{used} of {all}", { used: unit(now), all: unit(hour.capacity[what]) }) : unit(now);
    const chart = html`<nk-chart role="img" aria-label="${title}: ${words}" .times=${hour.times} .values=${hour[what]} .unit=${unit} .binary=${what === "memory"}></nk-chart>`;
    return card(
      title,
      html`<div class="plot">${later("nk-chart", () => import("./chart"), chart)}</div>`,
      html`<span class="figure">${words}</span>`,
    );
  }
}
