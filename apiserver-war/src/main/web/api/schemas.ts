/** The server's own descriptions of its kinds, by OpenAPI v3. */
import { Fault, get } from "./http";
import { apiVersionOf, type Kind } from "./kinds";

export interface Schema {
  $ref?: string;
  allOf?: Schema[];
  type?: string;
  format?: string;
  description?: string;
  enum?: unknown[];
  required?: string[];
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | boolean;
  items?: Schema;
  "x-kubernetes-preserve-unknown-fields"?: boolean;
  "x-kubernetes-embedded-resource"?: boolean;
  "x-kubernetes-group-version-kind"?: { group: string; version: string; kind: string }[];
}

type Named = Record<string, Schema>;

/** A place in a kind's schema, with references followed. */
export class Shape {
  readonly schema: Schema;

  constructor(
    schema: Schema,
    private readonly named: Named,
  ) {
    const reference = schema.$ref ?? schema.allOf?.[0]?.$ref;
    this.schema = reference ? { ...named[reference.slice(reference.lastIndexOf("/") + 1)], ...schema } : schema;
  }

  /** @param step a field's name or an item's number */
  at(step: string | number): Shape | undefined {
    const { properties = {}, additionalProperties, items } = this.schema;
    const next =
      typeof step === "number" ? items : Object.hasOwn(properties, step) ? properties[step] : additionalProperties;
    return typeof next === "object" ? new Shape(next, this.named) : undefined;
  }

  /** Whether it has no other fields than those that it names. */
  get closed(): boolean {
    const { schema } = this;
    const open = schema["x-kubernetes-preserve-unknown-fields"] || schema["x-kubernetes-embedded-resource"];
    return Boolean(schema.properties) && !schema.additionalProperties && !open;
  }
}

const documents = new Map<string, Promise<Named>>();

export async function shapeOf(kind: Kind): Promise<Shape | undefined> {
  const path = `/openapi/v3/${kind.group ? "apis" : "api"}/${apiVersionOf(kind)}`;
  const asked =
    documents.get(path) ?? get<{ components: { schemas: Named } }>(path).then((all) => all.components.schemas);
  documents.set(path, asked);
  const named = await asked.catch((thrown: unknown): Named => {
    documents.delete(path);
    if (Fault.of(thrown).passing) throw thrown;
    return {};
  });
  const schema = Object.values(named).find((one) =>
    one["x-kubernetes-group-version-kind"]?.some((is) => is.kind === kind.kind && is.group === kind.group),
  );
  if (!schema) documents.delete(path);
  return schema && new Shape(schema, named);
}
