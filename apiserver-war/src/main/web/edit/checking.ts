/** Faults of the text in the editor: of its syntax, and against the server's schema of its kind. */
import type { Diagnostic } from "@codemirror/lint";
import { isMap, isNode, isScalar, isSeq, type Node, type YAMLMap } from "yaml";
import { kindOf } from "../api/kinds";
import { type Shape, shapeOf } from "../api/schemas";
import { t } from "../text/messages";
import { documentsIn } from "./yaml";

function at(node: Node, message: string, severity: Diagnostic["severity"] = "error"): Diagnostic {
  const [from = 0, to = 0] = node.range ?? [];
  return { from, to, severity, message };
}

function typeOf(node: Node): string | undefined {
  if (isMap(node)) return "object";
  if (isSeq(node)) return "array";
  if (!isScalar(node) || node.value === null) return undefined;
  return typeof node.value === "bigint" ? "integer" : typeof node.value;
}

function* faultsOfMap(map: YAMLMap, shape: Shape): Generator<Diagnostic> {
  const merges = map.items.some(({ key }) => isScalar(key) && key.source === "<<");
  const missing = merges ? [] : (shape.schema.required ?? []).filter((name) => !map.has(name));
  const first = map.items[0]?.key;
  if (missing.length && isNode(first))
    yield at(first, t("Missing required fields: {fields}.", { fields: missing.join(", ") }), "warning");
  for (const { key, value } of map.items) {
    if (!isScalar(key) || key.source === "<<") continue;
    const inner = shape.at(String(key.source));
    if (inner && isNode(value)) yield* faultsOf(value, inner);
    else if (!inner && shape.closed) yield at(key, t("Unknown field “{name}”.", { name: String(key.source) }));
  }
}

function* faultsOf(node: Node, shape: Shape): Generator<Diagnostic> {
  const { type, enum: allowed } = shape.schema;
  const found = typeOf(node);
  if (!found) return;
  if (type && type !== found && !(type === "number" && found === "integer")) {
    yield at(node, t("Must be of type {type}, not {found}.", { type, found }));
  } else if (isScalar(node) && allowed && !allowed.map(String).includes(String(node.value))) {
    yield at(node, t("Must be one of: {values}.", { values: allowed.join(", ") }));
  } else if (isMap(node)) {
    yield* faultsOfMap(node, shape);
  } else if (isSeq(node)) {
    const item = shape.at(0);
    for (const one of node.items) if (item && isNode(one)) yield* faultsOf(one, item);
  }
}

export async function faultsIn(text: string): Promise<Diagnostic[]> {
  const faults: Diagnostic[] = [];
  for (const { errors, contents } of documentsIn(text)) {
    faults.push(
      ...errors.map(({ pos, message }): Diagnostic => ({ from: pos[0], to: pos[1], severity: "error", message })),
    );
    if (errors.length || !isMap(contents)) continue;
    const kind = kindOf({ apiVersion: String(contents.get("apiVersion")), kind: String(contents.get("kind")) });
    const shape = kind && (await shapeOf(kind).catch(() => undefined));
    if (shape) faults.push(...faultsOf(contents, shape));
  }
  return faults.map((fault) => ({
    ...fault,
    from: Math.min(fault.from, text.length),
    to: Math.min(fault.to, text.length),
  }));
}
