import type { Kind } from "../api/kinds";
import type { Need, Rights } from "../api/rights";
import type { Related, Thing } from "../api/types";

/** The object that a page is about, as it is now. */
export interface Subject {
  kind: Kind;
  thing: Thing;
  rights: Rights;
  /** Undefined until it is known. */
  related: Related | undefined;
}

/** The sentence that names the permission for this object, if it is missing. */
export function lack({ kind, thing, rights }: Subject, verb: string, subresource = ""): string | undefined {
  const need: Need = { verb, group: kind.group, resource: kind.resource, name: thing.metadata.name };
  return rights.lack(subresource ? { ...need, resource: `${kind.resource}/${subresource}` } : need);
}
