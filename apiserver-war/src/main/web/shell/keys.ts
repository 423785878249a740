/** The keyboard. An element says by `data-key` which key leads to it, so that the list of keys is always that of the page. */
import { html } from "lit";
import { ask } from "../components/dialog";
import { t } from "../text/messages";

const PREFIX = "g";

export function listenToKeys(): void {
  let prefixed = false;
  document.addEventListener("keydown", (event) => {
    const typing = (event.target as Element).closest("input, textarea, select, [contenteditable], dialog");
    const modified = event.metaKey || event.ctrlKey !== event.altKey;
    if (typing || modified || event.key.length > 1) return;
    const key = prefixed ? `${PREFIX} ${event.key}` : event.key;
    prefixed = key === PREFIX;
    if (key === "j" || key === "k") {
      step(key === "j" ? 1 : -1);
      return;
    }
    const target = keyed().find((one) => one.dataset.key === key);
    if (!target) return;
    event.preventDefault();
    if (target.matches("input, select")) target.focus();
    else target.click();
  });
}

function keyed(): HTMLElement[] {
  return [...document.querySelectorAll<HTMLElement>("[data-key]")];
}

function step(by: number): void {
  const rows = [...document.querySelectorAll<HTMLElement>("[data-row]")];
  const at = rows.indexOf(document.activeElement as HTMLElement);
  rows[Math.max(0, Math.min(rows.length - 1, at + by))]?.focus();
}

export function showKeys(): void {
  const keys = new Map<string, string>([
    ["j", t("Next row")],
    ["k", t("Previous row")],
    ["Esc", t("Close a dialog; in the editor, press it before Tab to move the focus out")],
    ["Shift Esc", t("Leave the terminal")],
    ...keyed().map((one): [string, string] => [one.dataset.key ?? "", one.ariaLabel ?? one.textContent ?? ""]),
  ]);
  ask({
    title: t("Keyboard"),
    body: () => html`<dl class="keys">
      ${[...keys].map(([key, words]) => html`<div><dt>${key.split(" ").map((one) => html`<kbd>${one}</kbd>`)}</dt><dd>${words}</dd></div>`)}
    </dl>`,
  });
}
