/** An object's owners and what it owns, as a tree from left to right. It is a nested list, and is read aloud as one. */
import { html, nothing, type TemplateResult } from "lit";
import { isBuiltIn } from "../api/kinds";
import type { Health, Judged, Related } from "../api/types";
import { mark, STATES } from "../components/health";
import { card, type Markup } from "../components/part";
import { refAt } from "../components/places";
import { t } from "../text/messages";
import type { Subject } from "./subject";

const MOST_CHILDREN = 5;

function label({ kind, name, health, reason }: Pick<Judged, "kind" | "name" | "health" | "reason">): TemplateResult {
  return html`<small>${kind}${reason ? ` · ${reason}` : ""}</small><span>${mark(health)}${name}</span>`;
}

function box(one: Judged): TemplateResult {
  return html`<a class="box ${one.health}" href=${refAt(one)}>${label(one)}</a>`;
}

function rank(health: Health): number {
  return health === "none" ? STATES.length : STATES.indexOf(health);
}

export function family({ kind, thing }: Subject, related: Related): Markup {
  if (isBuiltIn(kind, "Node") || (!related.owners.length && !related.owned.length)) return nothing;
  const byOwner = Map.groupBy(related.owned, (one) => one.owner);
  const below = (uid: string, above: readonly string[]): Markup => {
    // owners may stand in a circle
    const children = (byOwner.get(uid) ?? [])
      .filter((one) => !above.includes(one.uid))
      .sort((a, b) => rank(a.health) - rank(b.health));
    if (!children.length) return nothing;
    const more = children.length - MOST_CHILDREN;
    const unknown = related.moreOwned ? "+" : "";
    return html`<ul>
      ${children.slice(0, MOST_CHILDREN).map((one) => html`<li>${box(one)}${below(one.uid, [...above, uid])}</li>`)}
      ${more > 0 ? html`<li><span class="box quiet">${t("and {count} more", { count: `${more}${unknown}` })}</span></li>` : nothing}
    </ul>`;
  };
  const self = html`<li><span class="box self">${label({ ...related, kind: kind.kind, name: thing.metadata.name })}</span>${below(thing.metadata.uid ?? "", [])}</li>`;
  const whole = related.owners.reduce((inner, owner) => html`<li>${box(owner)}<ul>${inner}</ul></li>`, self);
  return card(t("Owners and dependents"), html`<div class="scrolls"><ul class="family">${whole}</ul></div>`);
}
