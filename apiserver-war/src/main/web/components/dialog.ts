/** Questions and forms, in the browser's own modal dialog. */
import { html, nothing, render, type TemplateResult } from "lit";
import { Fault } from "../api/http";
import { t } from "../text/messages";
import { announce, refusal } from "./part";

export type Fields = (name: string) => string;

export interface Question {
  title: string;
  /** Drawn again whenever a field changes. */
  body: (fields: Fields) => unknown;
  /** Without it there is only something to read. */
  confirm?: string;
  style?: "primary" | "danger";
  wide?: boolean;
  /** What it returns is announced. What it throws is shown, and what was entered stays. */
  run?: (fields: Fields, closed: AbortSignal) => Promise<string>;
}

export function modal(style: string, label: string): HTMLDialogElement {
  const dialog = document.body.appendChild(document.createElement("dialog"));
  const close = (): void => dialog.close();
  dialog.className = style;
  dialog.setAttribute("aria-label", label);
  window.addEventListener("hashchange", close);
  dialog.addEventListener("close", () => {
    window.removeEventListener("hashchange", close);
    dialog.remove();
  });
  return dialog;
}

export function ask(question: Question): HTMLDialogElement {
  const dialog = modal(question.wide ? "wide" : "", question.title);
  const closed = new AbortController();
  let busy = false;
  let fault: Fault | undefined;
  const fields: Fields = (name) =>
    String(new FormData(dialog.querySelector("form") ?? undefined).get(name) ?? "").trim();
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (busy || !question.run) return;
    busy = true;
    fault = undefined;
    draw();
    try {
      announce(await question.run(fields, closed.signal));
      dialog.close();
    } catch (thrown) {
      fault = Fault.of(thrown);
    }
    busy = false;
    draw();
  };
  const draw = (): void => {
    render(
      html`<form @submit=${submit} @input=${draw}>
        <h2>${question.title}</h2>
        <div class="stack">${question.body(fields)}</div>
        ${refusal(fault)}
        <footer>
          <button type="button" @click=${() => dialog.close()}>${question.confirm ? t("Cancel") : t("Close")}</button>
          ${question.confirm ? html`<button class=${question.style ?? "primary"} aria-disabled=${busy}>${question.confirm}</button>` : nothing}
        </footer>
      </form>`,
      dialog,
    );
  };
  dialog.addEventListener("close", () => closed.abort());
  draw();
  // once more, now that the fields have their first values
  draw();
  dialog.showModal();
  return dialog;
}

interface Input {
  value?: string | number;
  hint?: string;
  required?: boolean;
  /** Makes it a field for whole numbers. */
  range?: readonly [number, number];
}

export function field(
  name: string,
  label: string,
  { value = "", hint, required = true, range }: Input = {},
): TemplateResult {
  return html`<label class="field"><span>${label}</span>
    <input name=${name} type=${range ? "number" : "text"} value=${value} ?required=${required} min=${range?.[0] ?? nothing}
      max=${range?.[1] ?? nothing} autocomplete="off" autocapitalize="off" spellcheck="false">
    ${hint ? html`<small>${hint}</small>` : nothing}
  </label>`;
}
