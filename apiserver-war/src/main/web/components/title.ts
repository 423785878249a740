import { html, nothing, type TemplateResult } from "lit";

/** A page's heading, which is the title of the browser's tab as well. */
export function heading(title: string, beside = ""): TemplateResult {
  document.title = [title, beside, "Nakhoda"].filter(Boolean).join(" · ");
  return html`<h1>${title} ${beside ? html`<span class="quiet">${beside}</span>` : nothing}</h1>`;
}
