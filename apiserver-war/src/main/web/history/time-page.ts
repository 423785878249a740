import { html } from "lit";
import { customElement, property } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import { Part } from "../components/part";
import { heading } from "../components/title";
import { t } from "../text/messages";
import "./timeline";

@customElement("nk-time-page")
export class TimePage extends Part {
  @property() namespace = "";

  override render(): unknown {
    return html`<header class="page">${heading(t("History"), this.namespace)}</header>
      ${keyed(this.namespace, html`<nk-timeline .of=${{ namespace: this.namespace }}></nk-timeline>`)}`;
  }
}
