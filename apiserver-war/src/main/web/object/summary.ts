/** An object at a glance: first what is wrong and why, then what it is made of. */
import { html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { type Query, url } from "../api/http";
import { isBuiltIn, kindAt } from "../api/kinds";
import { Live, once, watched } from "../api/live";
import { shapeOf } from "../api/schemas";
import type { KubeEvent, List, Texts } from "../api/types";
import "../list/rows";
import { later } from "../components/later";
import { AgeingPart, card, type Markup } from "../components/part";
import { t } from "../text/messages";
import { ago, moment } from "../text/units";
import "../usage/usage";
import "../why/placement";
import { troubles } from "../why/trouble";
import { conditions, containers, data, events, marks, ports, relations } from "./details";
import { family } from "./family";
import type { Subject } from "./subject";
import { inWords } from "./words";

@customElement("nk-summary")
export class Summary extends AgeingPart {
  @property({ attribute: false }) subject!: Subject;

  private readonly events = new Live<List<KubeEvent>>(this, () => {
    const { kind, thing, rights } = this.subject;
    const { namespace, name, uid } = thing.metadata;
    // agents name their node without its uid
    const fieldSelector = isBuiltIn(kind, "Node")
      ? `involvedObject.kind=Node,involvedObject.name=${name}`
      : `involvedObject.uid=${uid}`;
    const path = url(`/api/v1${namespace ? `/namespaces/${namespace}` : ""}/events`, { fieldSelector });
    return rights.may({ verb: "list", resource: "events" }) ? watched(path) : undefined;
  });

  private readonly description = new Live(this, () => {
    const { kind, thing } = this.subject;
    return inWords(kind, thing)
      ? undefined
      : once("schema", async () => (await shapeOf(kind))?.schema.description?.split("\n")[0]);
  });

  override render(): unknown {
    const { kind, thing, related } = this.subject;
    const { creationTimestamp, deletionTimestamp, finalizers } = thing.metadata;
    const pod = isBuiltIn(kind, "Pod");
    const measured = this.measured();
    const placement = pod ? html`<nk-placement .subject=${this.subject}></nk-placement>` : nothing;
    return html`<p class="words">
        <strong>${kind.kind}.</strong> ${inWords(kind, thing) ?? this.description.value}
        ${creationTimestamp ? html`<span class="quiet" title=${moment(creationTimestamp)}>${t("Created {ago}.", { ago: ago(creationTimestamp) })}</span>` : nothing}
      </p>
      ${deletionTimestamp ? html`<p class="notice busy">${t("It is being deleted.")} ${finalizers?.length ? t("Waiting for finalizers: {finalizers}.", { finalizers: finalizers.join(", ") }) : ""}</p>` : nothing}
      ${pod ? troubles(this.subject, this.events.value?.items ?? []) : this.trouble()}
      ${thing.spec?.nodeName ? nothing : placement}
      ${pod ? containers(thing) : nothing} ${this.pods()}
      ${related ? family(this.subject, related) : nothing}
      ${measured ? html`<nk-usage .of=${measured}></nk-usage>` : nothing}
      ${inWords(kind, thing) ? data(this.subject) : later("nk-fields", () => import("./fields"), html`<nk-fields .thing=${thing}></nk-fields>`)}
      <div class="pair">${ports(this.subject)}${relations(related)}${marks(thing)}</div>
      ${thing.spec?.nodeName ? placement : nothing}
      ${conditions(thing)} ${events(this.events.value?.items)}`;
  }

  private trouble(): Markup {
    const related = this.subject.related;
    return related?.health === "failing" && related.message
      ? html`<p class="notice failing">${related.message}</p>`
      : nothing;
  }

  private measured(): Query | undefined {
    const { kind, thing, related } = this.subject;
    const { namespace, name } = thing.metadata;
    if (isBuiltIn(kind, "Node")) return { node: name };
    if (isBuiltIn(kind, "Namespace")) return { namespace: name };
    if (isBuiltIn(kind, "Pod")) return thing.status?.phase === "Running" ? { namespace, pod: name } : undefined;
    return related?.podSelector ? { namespace, labelSelector: related.podSelector } : undefined;
  }

  private pods(): Markup {
    const { kind, thing, related, rights } = this.subject;
    const { namespace = "", name } = thing.metadata;
    const pods = kindAt("", "pods");
    let within: Texts | undefined;
    if (isBuiltIn(kind, "Node")) within = { fieldSelector: `spec.nodeName=${name}` };
    else if (isBuiltIn(kind, "Namespace")) within = { namespace: name };
    else if (related?.podSelector && !isBuiltIn(kind, "Pod")) within = { labelSelector: related.podSelector };
    if (!within || !pods || !rights.may({ verb: "list", resource: "pods" })) return nothing;
    return card(
      "Pods",
      html`<nk-rows .kind=${pods} .namespace=${within.namespace ?? namespace} .within=${within}></nk-rows>`,
    );
  }
}
