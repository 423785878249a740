import { html } from "lit";
import { customElement, property } from "lit/decorators.js";
import { pluralOf } from "../api/kinds";
import { Live } from "../api/live";
import type { Texts } from "../api/types";
import { kindNamed } from "../components/named-kind";
import { Part, shown } from "../components/part";
import { adjust, type Place } from "../components/places";
import { heading } from "../components/title";
import "./rows";

@customElement("nk-list-page")
export class ListPage extends Part {
  @property({ attribute: false }) place!: Place;
  @property() namespace = "";
  private readonly kind = new Live(this, () => kindNamed(this.place));

  override render(): unknown {
    const first: Texts = this.place.resource === "events" ? { sort: "Last Seen" } : {};
    return shown(
      this.kind,
      (kind) => html`<header class="page">${heading(pluralOf(kind), kind.namespaced ? this.namespace : "")}</header>
        <nk-rows .kind=${kind} .namespace=${this.namespace} .query=${{ ...first, ...this.place.query }}
          @adjusted=${(event: CustomEvent<Texts>) => adjust(event.detail)}></nk-rows>`,
    );
  }
}
