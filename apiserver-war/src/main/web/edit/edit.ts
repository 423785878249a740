/** An object as YAML. It follows the object until somebody types; nothing is saved before a dry run and its difference were seen. */
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { Fault, get, send, url } from "../api/http";
import { isMap, same } from "../api/json";
import { pathTo } from "../api/kinds";
import type { Change, Changes, Thing } from "../api/types";
import { ask } from "../components/dialog";
import { deed, download, Part, prose, refusal, table, toggle } from "../components/part";
import { lack, type Subject } from "../object/subject";
import { t } from "../text/messages";
import { clock } from "../text/units";
import "./difference";
import "./editor";
import type { Editor } from "./editor";
import { readable, written } from "./fields";
import { merged } from "./merge";
import { valuesIn, yamlOf } from "./yaml";

const CONFLICT = 409;
const ATTEMPTS = 5;

/** Somebody has changed more than the status since the editing began. */
class Conflict extends Error {
  constructor(readonly theirs: Thing) {
    super(t("Conflict: the object was modified while you were editing it."));
  }
}

interface Draft {
  base: Thing;
  text: string;
}

/** What was typed and not saved, by uid: it is still there after a look at another page. */
const drafts = new Map<string | undefined, Draft>();

window.addEventListener("beforeunload", (event) => drafts.size && event.preventDefault());

@customElement("nk-edit")
export class Edit extends Part {
  @property({ attribute: false }) subject!: Subject;
  @state() private fault: Fault | undefined;
  @state() private whole = false;
  @query("nk-editor") private editor!: Editor;

  /** The state whose text was put into the editor last, and that text. */
  private shown: Draft | undefined;

  private get draft(): Draft | undefined {
    return drafts.get(this.subject.thing.metadata.uid);
  }

  private keep(draft: Draft | undefined): void {
    const { uid } = this.subject.thing.metadata;
    if (draft) drafts.set(uid, draft);
    else drafts.delete(uid);
    this.fault = undefined;
    this.requestUpdate();
  }

  private edited(): void {
    const base = this.draft?.base ?? this.shown?.base;
    if (base && (this.draft || this.editor.text !== this.shown?.text)) this.keep({ base, text: this.editor.text });
  }

  protected override updated(): void {
    const { thing } = this.subject;
    if (!this.draft) this.shown = { base: thing, text: yamlOf(this.whole ? readable(thing) : written(thing)) };
    this.editor.text = (this.draft ?? this.shown)?.text ?? "";
  }

  /** A status that has changed meanwhile is no conflict. */
  private async write(base: Thing, mine: Thing, dryRun: boolean): Promise<Thing> {
    const path = pathTo(this.subject.kind, base);
    for (let attempt = 1; ; attempt++) {
      const latest = await get<Thing>(path);
      if (!same(written(latest), written(base))) throw new Conflict(latest);
      const { resourceVersion, uid } = latest.metadata;
      // a kind without a status subresource would lose its status
      const body = { status: latest.status, ...mine, metadata: { ...mine.metadata, resourceVersion, uid } };
      try {
        return await send<Thing>("PUT", url(path, { dryRun: dryRun && "All", fieldValidation: "Strict" }), body);
      } catch (thrown) {
        if (Fault.of(thrown).code !== CONFLICT || attempt === ATTEMPTS) throw thrown;
      }
    }
  }

  private async review(): Promise<void> {
    const draft = this.draft;
    if (!draft) return;
    try {
      const [value, ...more] = valuesIn(draft.text);
      if (!isMap(value) || !isMap(value.metadata) || more.length)
        throw new Error(t("The document must be a single object with metadata."));
      await this.offer(draft.base, value as unknown as Thing);
    } catch (thrown) {
      this.fault = Fault.of(thrown);
    }
  }

  private async offer(base: Thing, mine: Thing): Promise<void> {
    let tried: Thing;
    try {
      tried = await this.write(base, mine, true);
    } catch (thrown) {
      if (!(thrown instanceof Conflict)) throw thrown;
      return this.resolve(base, mine, thrown.theirs);
    }
    const { name } = base.metadata;
    ask({
      title: t("Save {name}", { name }),
      confirm: t("Save"),
      wide: true,
      body: () => html`<p class="quiet">${t("The server-side dry run succeeded.")}</p>
        <nk-difference .older=${written(base)} .newer=${written(tried)} .titles=${[t("Now"), t("After the change")]}></nk-difference>`,
      run: async () => {
        try {
          await this.write(base, mine, false);
        } catch (thrown) {
          if (!(thrown instanceof Conflict)) throw thrown;
          await this.resolve(base, mine, thrown.theirs);
          return thrown.message;
        }
        this.keep(undefined);
        return t("{name} was saved.", { name });
      },
    });
  }

  private async resolve(base: Thing, mine: Thing, theirs: Thing): Promise<void> {
    const { group, resource } = this.subject.kind;
    const { namespace, name, resourceVersion = "0" } = base.metadata;
    const asked = url("/nakhoda/history/changes", {
      group,
      resource,
      namespace,
      name,
      what: "object",
      since: resourceVersion,
    });
    const changes = (await get<Changes>(asked)).items.filter(
      (change) => BigInt(change.revision) > BigInt(resourceVersion),
    );
    const who = (change: Change): unknown[] => [
      clock(change.time),
      change.user,
      change.manager,
      prose(change.fields?.join(", ")),
    ];
    ask({
      title: t("Conflict: the object was modified while you were editing it."),
      confirm: t("Merge my changes"),
      wide: true,
      body: () => html`${table(t("Changes"), [t("Time"), t("User"), t("Field manager"), t("Change")], changes.map(who))}
        <nk-difference .older=${written(base)} .newer=${written(theirs)} .titles=${[t("When you started editing"), t("Now")]}></nk-difference>`,
      run: async () => {
        this.keep({ base: theirs, text: yamlOf(merged(written(base), written(mine), written(theirs))) });
        return t("The changes are merged in the editor. Where both changed a field, your value is kept.");
      },
    });
  }

  override render(): TemplateResult {
    const lacking = lack(this.subject, "update");
    const save = (): void => download(`${this.subject.thing.metadata.name}.yaml`, new Blob([this.editor.text]));
    return html`<div class="tools">
        ${
          this.draft
            ? html`${deed(t("Review and save…"), lacking, () => this.review(), "primary")}<button @click=${() => this.keep(undefined)}>${t("Discard")}</button>`
            : html`${toggle(t("Show status"), this.whole, (on) => (this.whole = on))}<span class="quiet">${lacking ?? t("Type to edit. Ctrl+Space completes.")}</span>`
        }
        <span class="gap"></span><button @click=${save}>${t("Download")}</button>
      </div>
      ${this.fault ? refusal(this.fault) : nothing}
      <nk-editor .readOnly=${Boolean(lacking)} @edited=${this.edited}></nk-editor>`;
  }
}
