/** A page of objects in Kubernetes' own columns; the server sorts, filters and pages. */
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { repeat } from "lit/directives/repeat.js";
import type { Kind } from "../api/kinds";
import { Live, view } from "../api/live";
import type { Counts, Health, Texts } from "../api/types";
import { badge, mark, STATES, sum, wordFor } from "../components/health";
import { AgeingPart, type Markup, prose, shown, toggle, typed } from "../components/part";
import { objectAt } from "../components/places";
import { t } from "../text/messages";
import { age, number } from "../text/units";

interface Column {
  name: string;
  format?: string;
  priority?: number;
  description?: string;
}

interface Row {
  namespace: string;
  name: string;
  uid: string;
  created?: string;
  health: Health;
  reason: string;
  cells: unknown[];
}

interface Page {
  columns: Column[];
  total: number;
  matching: number;
  offset: number;
  counts: Counts;
  rows: Row[];
}

const LONG_TEXTS = ["Message", "Note"];

/** Says by the event "adjusted" which of its parameters were changed. */
@customElement("nk-rows")
export class Rows extends AgeingPart {
  @property({ attribute: false }) kind!: Kind;
  @property() namespace = "";
  /** q, labelSelector, fieldSelector, health, sort, order, offset, wide */
  @property({ attribute: false }) query: Texts = {};
  /** What holds whatever the person chooses. With it the list is a part of another page, and short. */
  @property({ attribute: false }) within: Texts | undefined;

  private readonly page = new Live<Page>(this, () => {
    const { group, version, resource, namespaced } = this.kind;
    const { q, labelSelector, fieldSelector, health, sort, order, offset } = this.query;
    const namespace = namespaced ? this.namespace : "";
    const chosen = { q, labelSelector, fieldSelector, health, sort, order, offset, limit: this.size };
    return view("rows", { group, version, resource, namespace, ...chosen, ...this.within });
  });

  private get size(): number {
    return this.within ? 10 : 100;
  }

  private set(changed: Texts): void {
    this.query = { ...this.query, offset: "", ...changed };
    this.dispatchEvent(new CustomEvent("adjusted", { detail: this.query }));
  }

  override render(): unknown {
    return html`${this.within ? nothing : this.filters()}
      ${shown(this.page, (page) => html`<div class=${this.within ? "" : "card flush"}>${this.table(page)}${this.pager(page)}</div>`)}`;
  }

  private filters(): TemplateResult {
    const { q = "", labelSelector = "", health, wide } = this.query;
    const counts = this.page.value?.counts;
    const state = (one: keyof Counts): Markup =>
      counts?.[one] || health === one
        ? html`<button aria-pressed=${health === one} @click=${() => this.set({ health: health === one ? "" : one })}>${badge(one, `${number(counts?.[one] ?? 0)} ${wordFor(one)}`)}</button>`
        : nothing;
    return html`<div class="tools">
      <input type="search" data-key="f" aria-label=${t("Filter")} placeholder=${t("Filter")} .value=${q} @input=${(event: Event) => this.set({ q: typed(event) })}>
      <input type="search" aria-label=${t("Label selector")} placeholder="app=web,tier!=db" .value=${labelSelector} @change=${(event: Event) => this.set({ labelSelector: typed(event) })}>
      ${STATES.map(state)}<span class="gap"></span>
      ${this.page.value?.columns.some((column) => column.priority) ? toggle(t("More columns"), Boolean(wide), (on) => this.set({ wide: on ? "1" : "" })) : nothing}
    </div>`;
  }

  private head(name: string, words: string, description?: string): TemplateResult {
    const order = this.query.sort === name ? (this.query.order === "desc" ? "descending" : "ascending") : undefined;
    return html`<th scope="col" aria-sort=${order ?? nothing}>
      <button class="plain" title=${description ?? nothing} @click=${() => this.set({ sort: name, order: order === "ascending" ? "desc" : "asc" })}>${words}</button>
    </th>`;
  }

  private table(page: Page): TemplateResult {
    if (!page.rows.length) return html`<p class="quiet empty">${page.total ? t("No matches.") : t("No items.")}</p>`;
    const visible = (column: Column): boolean =>
      !column.priority || Boolean(this.query.wide) || (column.name === "Node" && !this.within?.fieldSelector);
    const columns = page.columns.map((column, at) => ({ ...column, at })).filter(visible);
    const linked =
      columns.find((column) => column.format === "name") ??
      columns.find((column) => column.name === "Object") ??
      columns[0];
    const spread = this.kind.namespaced && !this.namespace;
    const judged = sum(page.counts) > 0 && !columns.some((column) => column.name === "Status");
    const cell = (row: Row, column: (typeof columns)[number]): unknown => {
      const text = column.name === "Age" && row.created ? age(row.created) : String(row.cells[column.at] ?? "");
      if (column === linked) return html`<a data-row href=${objectAt(this.kind, row.namespace, row.name)}>${text}</a>`;
      if (column.name === "Status" && row.health !== "none")
        return badge(row.health, (row.health === "failing" && row.reason) || text);
      return text === "<none>"
        ? html`<span class="quiet">–</span>`
        : LONG_TEXTS.includes(column.name)
          ? prose(text)
          : text;
    };
    const line = (row: Row): TemplateResult => html`<tr>
      ${columns.map((column, i) => html`<td>${cell(row, column)}</td>${spread && !i ? html`<td>${row.namespace}</td>` : nothing}`)}
      ${judged ? html`<td>${row.health === "ok" ? mark("ok") : badge(row.health, row.reason)}</td>` : nothing}
    </tr>`;
    return html`<div class="scrolls"><table>
      <thead><tr>
        ${columns.map((column, i) => html`${this.head(column.name, column.name, column.description)}${spread && !i ? this.head("Namespace", t("Namespace")) : nothing}`)}
        ${judged ? this.head("Health", t("State")) : nothing}
      </tr></thead>
      <tbody>${repeat(page.rows, (row) => `${row.namespace}/${row.name}`, line)}</tbody>
    </table></div>`;
  }

  private pager({ matching, offset, rows }: Page): Markup {
    if (matching <= this.size && !offset) return nothing;
    const last = Math.max(0, Math.floor((matching - 1) / this.size) * this.size);
    const turn = (words: string, sign: string, to: number, key?: string): TemplateResult =>
      html`<button aria-label=${words} data-key=${key ?? nothing} ?disabled=${to === offset} @click=${() => this.set({ offset: String(to) })}>${sign}</button>`;
    return html`<footer class="pager">
      <span class="quiet">${t("{from}–{to} of {all}", { from: Math.min(matching, offset + 1), to: offset + rows.length, all: matching })}</span>
      ${turn(t("First page"), "«", 0)}${turn(t("Previous page"), "‹", Math.max(0, offset - this.size), "[")}
      ${turn(t("Next page"), "›", Math.min(last, offset + this.size), "]")}${turn(t("Last page"), "»", last)}
    </footer>`;
  }
}
