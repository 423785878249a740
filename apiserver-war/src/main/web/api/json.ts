/** JSON in which whole numbers beyond 2^53, as custom resources may have them, stay what they are. */

const exact = JSON as typeof JSON & { rawJSON?: (text: string) => unknown };

export function parseJson(text: string): unknown {
  if (!/[:,[]-?\d{16}/.test(text)) return JSON.parse(text);
  return JSON.parse(text, (_key: string, value: unknown, context?: { source?: string }) =>
    typeof value === "number" && !Number.isSafeInteger(value) && /^-?\d+$/.test(context?.source ?? "")
      ? BigInt(context?.source ?? "")
      : value,
  );
}

export function jsonOf(value: unknown): string {
  return JSON.stringify(value, (_key: string, part: unknown) =>
    typeof part === "bigint" ? (exact.rawJSON?.(part.toString()) ?? Number(part)) : part,
  );
}

export function isMap(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Whether two trees are the same, in whatever order their keys stand. */
export function same(a: unknown, b: unknown): boolean {
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((item, i) => same(item, b[i]));
  if (!isMap(a) || !isMap(b)) return a === b;
  return [...Object.keys(a), ...Object.keys(b)].every((key) => same(a[key], b[key]));
}
