import { html } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { discover, listableKinds, pluralOf } from "../api/kinds";
import { Live, once } from "../api/live";
import { rightsIn } from "../api/rights";
import { card, Part, shown, typed } from "../components/part";
import { listAt } from "../components/places";
import { heading } from "../components/title";
import { t } from "../text/messages";

/** Every kind that the person may list, custom ones too, by group. */
@customElement("nk-kinds-page")
export class KindsPage extends Part {
  @property() namespace = "";
  @state() private words = "";

  private readonly kinds = new Live(this, () =>
    once(this.namespace, async () => {
      const [within, cluster] = await Promise.all([rightsIn(this.namespace), rightsIn(""), discover()]);
      return listableKinds().filter((kind) => (kind.namespaced ? within : cluster).may({ verb: "list", ...kind }));
    }),
  );

  override render(): unknown {
    return html`<header class="page">${heading(t("All kinds"))}</header>
      <div class="tools"><input type="search" data-key="f" aria-label=${t("Filter")} placeholder=${t("Filter")}
        @input=${(event: Event) => (this.words = typed(event).toLowerCase())}></div>
      ${shown(this.kinds, (all) => {
        const kinds = all.filter((kind) =>
          [kind.resource, kind.group, ...kind.shortNames].join(" ").includes(this.words),
        );
        if (!kinds.length) return html`<p class="quiet">${t("No matches.")}</p>`;
        return html`<div class="groups">${[...Map.groupBy(kinds, (kind) => kind.group)].map(([group, members]) =>
          card(
            group || "core",
            html`<ul>${members.map((kind) => html`<li><a data-row href=${listAt(kind, { ns: this.namespace })}>${pluralOf(kind)}</a></li>`)}</ul>`,
          ),
        )}</div>`;
      })}`;
  }
}
