import { isMap, same } from "../api/json";

type Named = { name: string };

function isNamedList(value: unknown): value is Named[] {
  return (
    Array.isArray(value) &&
    value.every((item) => isMap(item) && typeof item.name === "string") &&
    new Set(value.map((item) => item.name)).size === value.length
  );
}

function byName(items: Named[]): Map<string, unknown> {
  return new Map(items.map((item) => [item.name, item]));
}

/** What both have changed since `base`. Where they changed the same field, mine holds. Lists are merged by their items' names. */
export function merged(base: unknown, mine: unknown, theirs: unknown): unknown {
  if (same(base, mine)) return theirs;
  if (same(base, theirs)) return mine;
  if (isMap(mine) && isMap(theirs)) {
    const entries = (value: unknown): Map<string, unknown> => new Map(isMap(value) ? Object.entries(value) : []);
    return Object.fromEntries(each(entries(base), entries(mine), entries(theirs)));
  }
  if (isNamedList(mine) && isNamedList(theirs)) {
    return each(byName(isNamedList(base) ? base : []), byName(mine), byName(theirs)).map(([, item]) => item);
  }
  return mine;
}

function each(
  base: Map<string, unknown>,
  mine: Map<string, unknown>,
  theirs: Map<string, unknown>,
): [string, unknown][] {
  return [...new Set([...mine.keys(), ...theirs.keys()])]
    .map((key): [string, unknown] => [key, merged(base.get(key), mine.get(key), theirs.get(key))])
    .filter(([, value]) => value !== undefined);
}
