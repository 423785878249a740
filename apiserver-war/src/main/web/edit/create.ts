/** Objects from typed, chosen or dropped YAML: tried first, then applied in the order in which they stand. */
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { Fault, find, pause, send, url } from "../api/http";
import { isMap } from "../api/json";
import { discover, type Kind, kindOf, pathOf, pathTo } from "../api/kinds";
import type { Thing } from "../api/types";
import { ask } from "../components/dialog";
import { dropped, filePicker, textOf } from "../components/files";
import { badge } from "../components/health";
import { Part, refusal } from "../components/part";
import { go, objectAt, pageAt } from "../components/places";
import { heading } from "../components/title";
import { t } from "../text/messages";
import "./difference";
import "./editor";
import type { Editor } from "./editor";
import { written } from "./fields";
import { valuesIn } from "./yaml";

const DEFINITION_ATTEMPTS = 20;

interface Trial {
  thing: Thing;
  present?: Thing | undefined;
  /** Absent where it could not be tried, for it needs what stands before it. */
  result?: Thing;
  fault?: Fault;
}

/** Still there after a look at another page. */
let draft = "";

function thingsIn(values: unknown[]): Thing[] {
  return values.flatMap((value, at) => {
    if (isMap(value) && Array.isArray(value.items) && String(value.kind).endsWith("List")) return thingsIn(value.items);
    if (isMap(value) && value.apiVersion && value.kind && isMap(value.metadata))
      return [written(value as unknown as Thing)];
    throw new Error(t("Document {number} lacks apiVersion, kind or metadata.", { number: at + 1 }));
  });
}

function placed(thing: Thing, namespace: string): [Kind, Thing] {
  const kind = kindOf(thing);
  if (!kind)
    throw new Fault(404, t("The cluster has no kind {name}.", { name: `${thing.kind} (${thing.apiVersion})` }));
  return [kind, kind.namespaced ? { ...thing, metadata: { namespace, ...thing.metadata } } : thing];
}

/** As `kubectl apply --server-side --force-conflicts`: whose fields it takes over was seen in the difference. */
function apply(kind: Kind, thing: Thing, exists: boolean, dryRun: boolean): Promise<Thing> {
  const options = { dryRun: dryRun && "All", fieldValidation: "Strict" };
  return exists
    ? send("PATCH", url(pathTo(kind, thing), { ...options, force: true }), thing, "application/apply-patch+yaml")
    : send("POST", url(pathOf(kind, thing.metadata.namespace), options), thing);
}

function presentOf(kind: Kind, thing: Thing): Promise<Thing | undefined> {
  return thing.metadata.name ? find<Thing>(pathTo(kind, thing)) : Promise.resolve(undefined);
}

async function tryAll(things: Thing[], namespace: string): Promise<Trial[]> {
  await discover();
  const trials: Trial[] = [];
  for (const given of things) {
    try {
      const [kind, thing] = placed(given, namespace);
      const present = await presentOf(kind, thing);
      trials.push({ thing, present, result: await apply(kind, thing, Boolean(present), true) });
    } catch (thrown) {
      const fault = Fault.of(thrown);
      const founding = trials.some(
        ({ thing, present }) => !present && ["Namespace", "CustomResourceDefinition"].includes(thing.kind),
      );
      trials.push(founding && fault.code === 404 ? { thing: given } : { thing: given, fault });
    }
  }
  return trials;
}

function outcome({ thing, present, result, fault }: Trial): TemplateResult {
  const verdict = fault
    ? badge("failing", t("rejected"))
    : !result
      ? badge("idle", t("validated once its dependencies exist"))
      : present
        ? badge("busy", t("already exists"))
        : badge("ok", t("new"));
  return html`<details ?open=${Boolean(fault ?? present)}>
    <summary>${thing.kind} <strong>${thing.metadata.name ?? thing.metadata.generateName}</strong> <span class="quiet">${thing.metadata.namespace}</span> ${verdict}</summary>
    ${refusal(fault)}
    ${result ? html`<nk-difference .older=${present && written(present)} .newer=${written(result)} .titles=${[t("Now"), t("After the change")]}></nk-difference>` : nothing}
  </details>`;
}

@customElement("nk-create")
export class Create extends Part {
  @property() namespace = "";
  @state() private fault: Fault | undefined;
  @query("nk-editor") private editor!: Editor;

  protected override firstUpdated(): void {
    const takeDropped = (): void => void this.take(dropped.splice(0));
    this.editor.text = draft;
    this.addEventListener("dropped", takeDropped);
    takeDropped();
  }

  private async take(files: File[]): Promise<void> {
    const texts = await Promise.all(files.map(textOf));
    if (texts.length)
      this.editor.text = [this.editor.text, ...texts]
        .map((text) => text.replace(/\n$/, ""))
        .filter(Boolean)
        .join("\n---\n")
        .concat("\n");
  }

  private drop(event: DragEvent): void {
    if (!event.dataTransfer?.files.length) return;
    event.preventDefault();
    void this.take([...event.dataTransfer.files]);
  }

  private async review(): Promise<void> {
    this.fault = undefined;
    try {
      const things = thingsIn(valuesIn(this.editor.text));
      if (!things.length) throw new Error(t("There is nothing to create yet."));
      const trials = await tryAll(things, this.namespace || "default");
      const refused = trials.some((trial) => trial.fault);
      ask({
        title: refused
          ? t("Nothing is created while any object is rejected")
          : t("Apply {count} object|Apply {count} objects", { count: trials.length }),
        wide: true,
        body: () => trials.map(outcome),
        ...(refused ? {} : { confirm: t("Apply"), run: () => this.applyAll(things) }),
      });
    } catch (thrown) {
      this.fault = Fault.of(thrown);
    }
  }

  private async applyAll(things: Thing[]): Promise<string> {
    const namespace = this.namespace || "default";
    let address = "";
    for (const [done, given] of things.entries()) {
      try {
        for (let attempt = 0; !kindOf(given) && attempt < DEFINITION_ATTEMPTS; attempt++)
          await pause(250).then(discover);
        const [kind, thing] = placed(given, namespace);
        const { metadata } = await apply(kind, thing, Boolean(await presentOf(kind, thing)), false);
        address =
          things.length === 1
            ? objectAt(kind, metadata.namespace, metadata.name)
            : pageAt("", { ns: metadata.namespace ?? this.namespace });
      } catch (thrown) {
        throw new Error(
          t("{done} of {all} were applied before this error: {message}", {
            done,
            all: things.length,
            message: Fault.of(thrown).message,
          }),
        );
      }
    }
    draft = "";
    go(address);
    return t("{count} object was applied.|{count} objects were applied.", { count: things.length });
  }

  override render(): unknown {
    return html`<header class="page">${heading(t("Create from YAML"), this.namespace || "default")}</header>
      <div class="tools">
        <button class="primary" @click=${this.review}>${t("Review and apply…")}</button>
        ${filePicker(t("Choose files…"), (files) => this.take(files))}
      </div>
      ${refusal(this.fault)}
      <nk-editor hint=${t("Type or paste YAML or JSON, or drop files here. Ctrl+Space completes.")} @drop=${this.drop}
        @edited=${() => (draft = this.editor.text)}></nk-editor>`;
  }
}
