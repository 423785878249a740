/** Two states as YAML, side by side; of what is the same only the surroundings of a change are shown. */
import { diffArrays } from "diff";
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { Part } from "../components/part";
import { t } from "../text/messages";
import { yamlOf } from "./yaml";

const AROUND = 3;

interface Row {
  left: string | undefined;
  right: string | undefined;
  changed: boolean;
}

function rowsOf(before: string, after: string): Row[] {
  const lines = (text: string): string[] => (text ? text.trimEnd().split("\n") : []);
  const rows: Row[] = [];
  let removed: string[] = [];
  const pair = (added: string[]): void => {
    for (let i = 0; i < Math.max(removed.length, added.length); i++)
      rows.push({ left: removed[i], right: added[i], changed: true });
    removed = [];
  };
  for (const run of diffArrays(lines(before), lines(after))) {
    if (run.removed) {
      removed = run.value;
      continue;
    }
    pair(run.added ? run.value : []);
    if (!run.added) for (const line of run.value) rows.push({ left: line, right: line, changed: false });
  }
  pair([]);
  return rows;
}

function line({ left, right, changed }: Row): TemplateResult {
  if (!changed) return html`<tr><td>${left}</td><td>${right}</td></tr>`;
  return html`<tr><td>${left === undefined ? nothing : html`<del>${left}</del>`}</td><td>${right === undefined ? nothing : html`<ins>${right}</ins>`}</td></tr>`;
}

@customElement("nk-difference")
export class Difference extends Part {
  @property({ attribute: false }) older: unknown;
  @property({ attribute: false }) newer: unknown;
  @property({ attribute: false }) titles: string[] = [];

  override render(): unknown {
    const rows = rowsOf(yamlOf(this.older), yamlOf(this.newer));
    if (!rows.some((row) => row.changed)) return html`<p class="quiet">${t("No differences.")}</p>`;
    const near = rows.map((_row, at) =>
      rows.slice(Math.max(0, at - AROUND), at + AROUND + 1).some((row) => row.changed),
    );
    const left = html`<tr class="skipped"><td colspan="2">⋯</td></tr>`;
    return html`<table class="difference">
      <thead><tr>${this.titles.map((title) => html`<th scope="col">${title}</th>`)}</tr></thead>
      <tbody>${rows.map((row, at) => (near[at] ? line(row) : at === 0 || near[at - 1] ? left : nothing))}</tbody>
    </table>`;
  }
}
