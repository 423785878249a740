import { html } from "lit";
import { customElement, property } from "lit/decorators.js";
import { Fault } from "../api/http";
import { discover, type Kind, kindAt, pluralOf } from "../api/kinds";
import { Live, once, type Source } from "../api/live";
import type { Texts } from "../api/types";
import { Part, shown } from "../part/part";
import { adjust, type Place } from "../part/places";
import { heading } from "../part/title";
import { t } from "../text/messages";
import "./rows";

/** The kind that an address names; it may be newer than the page. */
export function kindNamed({ group, resource }: Place): Source<Kind> {
  return once(`${resource}.${group}`, async () => {
    if (!kindAt(group, resource)) await discover();
    const kind = kindAt(group, resource);
    if (kind) return kind;
    throw new Fault(404, t("The cluster has no kind {name}.", { name: [resource, group].filter(Boolean).join(".") }));
  });
}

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
