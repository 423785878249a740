import type { TemplateResult } from "lit";
import { until } from "lit/directives/until.js";
import { t } from "../text/messages";
import { notice } from "./part";

/** An element whose code is loaded when it is first shown. */
export function later(tag: string, load: () => Promise<unknown>, element: TemplateResult): unknown {
  if (customElements.get(tag)) return until(element);
  return until(
    load().then(
      () => element,
      () =>
        notice(t("This part of the console could not be loaded; the master may have been upgraded. Reload the page.")),
    ),
  );
}
