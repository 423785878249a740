/** Names of fields and values from the server's schemas. Where the cursor stands is told by indentation, for the text is unfinished. */
import type { Completion, CompletionContext, CompletionResult } from "@codemirror/autocomplete";
import { apiVersionOf, kindOf, listableKinds } from "../api/kinds";
import { type Shape, shapeOf } from "../api/schemas";

/** Indentation, dashes of lists, a key, and its value if it has begun. */
const LINE = /^( *)((?:- +)*)([\w./-]*)(?:: *(.*))?/;

/** The way from the document's root to the map in which the last of these lines stands. */
function stepsTo(lines: string[]): (string | number)[] {
  const steps: (string | number)[] = [];
  let column = Number.POSITIVE_INFINITY;
  let inList = false;
  for (const [fromEnd, line] of lines.toReversed().entries()) {
    const [, spaces = "", dashes = "", key = "", value] = LINE.exec(line) ?? [];
    if (fromEnd && !dashes && value === undefined) continue;
    const keyColumn = spaces.length + dashes.length;
    // a list's dashes may stand in the column of its key
    if (fromEnd && key && (keyColumn < column || (inList && keyColumn === column))) {
      steps.unshift(key);
      inList = false;
    }
    column = Math.min(column, keyColumn);
    if (dashes && spaces.length < column && keyColumn === column) {
      steps.unshift(...Array.from(dashes.matchAll(/-/g), () => 0));
      column = spaces.length;
      inList = true;
    }
  }
  return steps;
}

function fieldsOf(shape: Shape): Completion[] {
  return Object.keys(shape.schema.properties ?? {}).map((label) => {
    const { type, description = "" } = shape.at(label)?.schema ?? {};
    return {
      label,
      apply: `${label}: `,
      detail: type ?? "",
      info: description,
      boost: shape.schema.required?.includes(label) ? 1 : 0,
    };
  });
}

function valuesOf(shape: Shape | undefined): string[] {
  return shape?.schema.type === "boolean" ? ["true", "false"] : (shape?.schema.enum ?? []).map(String);
}

export async function complete(context: CompletionContext): Promise<CompletionResult | null> {
  const word = context.matchBefore(/[\w./-]*/);
  if (!word || (!word.text && !context.explicit)) return null;
  const above =
    context.state
      .sliceDoc(0, context.pos)
      .split(/^---.*\n/m)
      .at(-1) ?? "";
  const document = above + (context.state.sliceDoc(context.pos).split(/^---/m)[0] ?? "");
  const top = (name: string): string => new RegExp(`^${name}: *["']?([\\w./-]+)`, "m").exec(document)?.[1] ?? "";
  const lines = above.split("\n");
  const [, , , key = "", value] = LINE.exec(lines.at(-1) ?? "") ?? [];
  const steps = stepsTo(lines);
  const offer = (labels: string[]): CompletionResult => ({
    from: word.from,
    options: [...new Set(labels)].map((label) => ({ label })),
  });
  if (!steps.length && value !== undefined && key === "kind") return offer(listableKinds().map((kind) => kind.kind));
  if (!steps.length && value !== undefined && key === "apiVersion") {
    const fitting = listableKinds().filter((kind) => kind.kind === top("kind"));
    return offer((fitting.length ? fitting : listableKinds()).map(apiVersionOf));
  }
  const kind = kindOf({ apiVersion: top("apiVersion"), kind: top("kind") });
  const shape = steps.reduce(
    (outer: Shape | undefined, step) => outer?.at(step),
    kind && (await shapeOf(kind).catch(() => undefined)),
  );
  if (!shape) return steps.length || value !== undefined ? null : offer(["apiVersion", "kind"]);
  return value === undefined ? { from: word.from, options: fieldsOf(shape) } : offer(valuesOf(shape.at(key)));
}
