/** One object's page: its head, what can be done with it, and its tabs. */
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { deedsFor } from "../actions/actions";
import { url } from "../api/http";
import { isBuiltIn, type Kind, pathOf, pluralOf } from "../api/kinds";
import { Live, once, polled, view, watched } from "../api/live";
import { rightsIn } from "../api/rights";
import type { Related, Thing } from "../api/types";
import { badge } from "../components/health";
import { later } from "../components/later";
import { kindNamed } from "../components/named-kind";
import { notice, Part, shown } from "../components/part";
import { listAt, objectAt, type Place, pageAt } from "../components/places";
import { heading } from "../components/title";
import { type Message, t } from "../text/messages";
import "../history/timeline";
import { lack, type Subject } from "./subject";
import "./summary";

interface Tab {
  name: string;
  words: Message;
  show: (subject: Subject) => unknown;
  has?: (subject: Subject) => boolean;
  lacks?: (subject: Subject) => string | undefined;
}

const isPod = ({ kind }: Subject): boolean => isBuiltIn(kind, "Pod");
const mayNotExec = (subject: Subject): string | undefined => lack(subject, "create", "exec");

const TABS: readonly Tab[] = [
  { name: "", words: "Summary", show: (subject) => html`<nk-summary .subject=${subject}></nk-summary>` },
  {
    name: "logs",
    words: "Logs",
    has: (subject) => isPod(subject) || Boolean(subject.related?.podSelector),
    lacks: (subject) =>
      isPod(subject) ? lack(subject, "get", "log") : subject.rights.lack({ verb: "get", resource: "pods/log" }),
    show: (subject) => later("nk-logs", () => import("../logs/logs"), html`<nk-logs .subject=${subject}></nk-logs>`),
  },
  {
    name: "terminal",
    words: "Terminal",
    has: isPod,
    lacks: mayNotExec,
    show: (subject) =>
      later("nk-terminal", () => import("../terminal/terminal"), html`<nk-terminal .subject=${subject}></nk-terminal>`),
  },
  {
    name: "files",
    words: "Files",
    has: isPod,
    lacks: mayNotExec,
    show: ({ thing }) => later("nk-files", () => import("../files/files"), html`<nk-files .pod=${thing}></nk-files>`),
  },
  {
    name: "time",
    words: "History",
    show: ({ kind, thing }) => timeOf(kind, thing.metadata.namespace ?? "", thing.metadata.name),
  },
  {
    name: "yaml",
    words: "YAML",
    show: (subject) => later("nk-edit", () => import("../edit/edit"), html`<nk-edit .subject=${subject}></nk-edit>`),
  },
];

function timeOf(kind: Kind, namespace: string, name: string): TemplateResult {
  const of = isBuiltIn(kind, "Namespace")
    ? { namespace: name }
    : { group: kind.group, resource: kind.resource, namespace, name, tree: true };
  return html`<nk-timeline .of=${of}></nk-timeline>`;
}

@customElement("nk-object")
export class ObjectPage extends Part {
  @property({ attribute: false }) place!: Place;

  private readonly kind = new Live(this, () => kindNamed(this.place));
  private readonly rights = new Live(this, () => once("rights", () => rightsIn(this.place.namespace)));
  private readonly thing = new Live<Thing>(this, () => {
    const kind = this.kind.value;
    const { namespace, name } = this.place;
    if (!kind) return undefined;
    const path = pathOf(kind, namespace, name);
    const list = url(pathOf(kind, namespace), { fieldSelector: `metadata.name=${name.replace(/[\\,=]/g, "\\$&")}` });
    return kind.verbs.includes("watch") ? watched(path, list) : polled(path, 5000);
  });
  private readonly related = new Live<Related>(this, () => {
    const { group, resource, namespace, name } = this.place;
    return this.thing.value && view("related", { group, version: this.kind.value?.version, resource, namespace, name });
  });

  override render(): unknown {
    return shown(this.kind, (kind) => {
      const { namespace, name } = this.place;
      const thing = this.thing.value;
      const subject = thing &&
        this.rights.value && { kind, thing, rights: this.rights.value, related: this.related.value };
      const gone = this.thing.fault?.code === 404;
      return html`<nav class="crumbs" aria-label=${t("Breadcrumb")}>
          ${namespace ? html`<a href=${pageAt("", { ns: namespace })}>${namespace}</a>` : nothing}
          <a href=${listAt(kind, { ns: namespace })}>${pluralOf(kind)}</a>
        </nav>
        <header class="page">
          ${heading(name)}${subject?.related ? badge(subject.related.health, subject.related.reason) : nothing}
          <div class="deeds">${subject ? deedsFor(subject) : nothing}</div>
        </header>
        ${gone ? html`${notice(t("This object does not exist now. Its history is shown below."))}${timeOf(kind, namespace, name)}` : shown(this.thing, () => subject && this.tabs(subject))}`;
    });
  }

  private tabs(subject: Subject): TemplateResult {
    const { namespace, name, tab } = this.place;
    const tabs = TABS.filter((one) => one.has?.(subject) ?? true);
    const open = tabs.find((one) => one.name === tab);
    const lacking = open?.lacks?.(subject);
    return html`<nav class="tabs" aria-label=${t("Sections of this page")}>
        ${tabs.map((one, i) => html`<a href=${objectAt(subject.kind, namespace, name, one.name)} data-key=${i + 1} aria-current=${one === open ? "page" : nothing}>${t(one.words)}</a>`)}
      </nav>
      ${lacking ? notice(lacking) : open?.show(subject)}`;
  }
}
