import { Fault } from "../api/http";
import { discover, type Kind, kindAt } from "../api/kinds";
import { once, type Source } from "../api/live";
import { t } from "../text/messages";
import type { Place } from "./places";

/** The kind that an address names; it may be newer than the page. */
export function kindNamed({ group, resource }: Place): Source<Kind> {
  return once(`${resource}.${group}`, async () => {
    if (!kindAt(group, resource)) await discover();
    const kind = kindAt(group, resource);
    if (kind) return kind;
    throw new Fault(404, t("The cluster has no kind {name}.", { name: [resource, group].filter(Boolean).join(".") }));
  });
}
