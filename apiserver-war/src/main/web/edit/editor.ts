/** CodeMirror, set up for Kubernetes' YAML. */
import { acceptCompletion, autocompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { foldGutter, HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { type Diagnostic, linter } from "@codemirror/lint";
import { searchKeymap } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import { EditorView, highlightActiveLine, keymap, lineNumbers, placeholder } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { html } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Part } from "../components/part";
import { t } from "../text/messages";
import { faultsIn } from "./checking";
import { complete } from "./completing";

const MOST_FAULTS = 5;

const COLOURS = HighlightStyle.define([
  { tag: tags.definition(tags.propertyName), color: "var(--accent)" },
  { tag: [tags.comment, tags.meta, tags.separator], color: "var(--quiet)" },
  { tag: tags.string, color: "var(--ok)" },
]);

/** Tells of each change by the event "edited". */
@customElement("nk-editor")
export class Editor extends Part {
  @property({ type: Boolean }) readOnly = false;
  @property() hint = "";
  @state() private faults: Diagnostic[] = [];
  private view: EditorView | undefined;
  private first = "";

  get text(): string {
    return this.view?.state.doc.toString() ?? this.first;
  }

  set text(text: string) {
    this.first = text;
    if (this.view && text !== this.text)
      this.view.dispatch({ changes: { from: 0, to: this.view.state.doc.length, insert: text } });
  }

  protected override firstUpdated(): void {
    this.view = new EditorView({
      doc: this.first,
      parent: this.querySelector(".editor") ?? this,
      extensions: [
        [lineNumbers(), foldGutter(), highlightActiveLine(), history(), placeholder(this.hint)],
        [yaml(), syntaxHighlighting(COLOURS), autocompletion({ override: [complete], icons: false })],
        linter((view) => this.check(view), { delay: 300 }),
        keymap.of([
          { key: "Tab", run: acceptCompletion },
          indentWithTab,
          ...defaultKeymap,
          ...historyKeymap,
          ...searchKeymap,
        ]),
        EditorState.readOnly.of(this.readOnly),
        EditorView.contentAttributes.of({ "aria-label": "YAML", tabindex: "0" }),
        EditorView.updateListener.of((update) => update.docChanged && this.dispatchEvent(new Event("edited"))),
        // a dropped file is the page's, which knows how to read it
        EditorView.domEventHandlers({ drop: (event) => Boolean(event.dataTransfer?.files.length) }),
      ],
    });
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.view?.destroy();
  }

  private async check(view: EditorView): Promise<Diagnostic[]> {
    this.faults = await faultsIn(view.state.doc.toString());
    return this.faults;
  }

  private jump(fault: Diagnostic): void {
    this.view?.dispatch({
      selection: { anchor: Math.min(fault.from, this.view.state.doc.length) },
      scrollIntoView: true,
    });
    this.view?.focus();
  }

  override render(): unknown {
    const line = ({ from }: Diagnostic): number =>
      this.view?.state.doc.lineAt(Math.min(from, this.view.state.doc.length)).number ?? 0;
    return html`<div class="editor"></div>
      <div class="faults" role="status">${this.faults
        .slice(0, MOST_FAULTS)
        .map(
          (fault) =>
            html`<button class="plain" @click=${() => this.jump(fault)}>${t("Line {number}: {message}", { number: line(fault), message: fault.message })}</button>`,
        )}</div>`;
  }
}
