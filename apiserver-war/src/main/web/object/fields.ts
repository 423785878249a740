import { html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { Thing } from "../api/types";
import { card, Part } from "../components/part";
import { yamlOf } from "../edit/yaml";

const SHOWN_ELSEWHERE = ["apiVersion", "kind", "metadata"];

/** All that an object says, of a kind for which the console has no words. */
@customElement("nk-fields")
export class Fields extends Part {
  @property({ attribute: false }) thing!: Thing;

  override render(): unknown {
    const fields = Object.entries(this.thing).filter(([name]) => !SHOWN_ELSEWHERE.includes(name));
    if (!fields.length) return nothing;
    return html`<div class="pair">${fields.map(([name, value]) => card(name, html`<pre tabindex="0">${yamlOf(value)}</pre>`))}</div>`;
  }
}
