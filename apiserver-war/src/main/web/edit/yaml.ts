/** YAML as Kubernetes reads it: version 1.1, where `yes` is true and 0644 is octal, but times stay texts. */
import { type Document, parseAllDocuments, stringify, type Tags } from "yaml";

const LEFT_OUT = /:(timestamp|binary|omap|pairs|set)$/;

const DIALECT = {
  version: "1.1",
  customTags: (tags: Tags): Tags =>
    tags.filter(
      (tag) => typeof tag === "string" || !(LEFT_OUT.test(tag.tag) || ("format" in tag && tag.format === "TIME")),
    ),
} as const;

export function yamlOf(value: unknown): string {
  return value === undefined
    ? ""
    : stringify(value, {
        ...DIALECT,
        lineWidth: 0,
        indentSeq: false,
        aliasDuplicateObjects: false,
        sortMapEntries: inOrder,
      });
}

const FIRST = ["name", "apiVersion", "kind", "metadata"];

/** The same order whoever wrote the object, so that differences are true ones. */
function inOrder(a: { key: unknown }, b: { key: unknown }): number {
  const rank = (key: string): string => (FIRST.includes(key) ? ` ${FIRST.indexOf(key)}` : key);
  return rank(String(a.key)) < rank(String(b.key)) ? -1 : 1;
}

export function documentsIn(text: string): Document.Parsed[] {
  return parseAllDocuments(text, { ...DIALECT, intAsBigInt: true, prettyErrors: false });
}

export function dataOf(document: Document.Parsed): unknown {
  return document.toJS({
    reviver: (_key, value) =>
      typeof value === "bigint" && Number.isSafeInteger(Number(value)) ? Number(value) : value,
  });
}

/** The values of all documents that are not empty. The first fault of syntax is thrown, with its line. */
export function valuesIn(text: string): unknown[] {
  const documents = documentsIn(text);
  const [fault] = documents.flatMap((document) => document.errors);
  if (fault)
    throw new Error(
      `${fault.message} (${text.slice(0, fault.pos[0]).split("\n").length}: ${lineAt(text, fault.pos[0]).trim()})`,
    );
  return documents.map(dataOf).filter((value) => value !== null && value !== undefined);
}

function lineAt(text: string, at: number): string {
  return text.slice(text.lastIndexOf("\n", at - 1) + 1).split("\n", 1)[0] ?? "";
}
