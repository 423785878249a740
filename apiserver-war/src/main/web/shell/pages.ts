/** Which page an address leads to. What is large is loaded when it is first asked for. */
import { html } from "lit";
import "../list/kinds-page";
import "../list/list-page";
import "../overview/overview";
import { later } from "../components/later";
import { notice } from "../components/part";
import type { Place } from "../components/places";
import { t } from "../text/messages";

export function pageFor(place: Place, namespace: string): unknown {
  switch (place.page) {
    case "":
    case "login":
      return html`<nk-overview .namespace=${namespace}></nk-overview>`;
    case "list":
      return html`<nk-list-page .place=${place} .namespace=${namespace}></nk-list-page>`;
    case "kinds":
      return html`<nk-kinds-page .namespace=${namespace}></nk-kinds-page>`;
    case "object":
      return later("nk-object", () => import("../object/object"), html`<nk-object .place=${place}></nk-object>`);
    case "time":
      return later(
        "nk-time-page",
        () => import("../history/time-page"),
        html`<nk-time-page .namespace=${namespace}></nk-time-page>`,
      );
    case "masters":
      return later("nk-masters", () => import("../masters/masters"), html`<nk-masters></nk-masters>`);
    case "create":
      return later("nk-create", () => import("../edit/create"), html`<nk-create .namespace=${namespace}></nk-create>`);
    default:
      return html`<h1>${t("Page not found")}</h1>${notice(t("The console has no page at this URL."))}`;
  }
}
