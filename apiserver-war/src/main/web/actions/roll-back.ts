/** Back to a chosen revision of a workload, as `kubectl rollout undo --to-revision` does it. */
import { html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { get, STRATEGIC, send, url } from "../api/http";
import { pathTo } from "../api/kinds";
import { Live, once } from "../api/live";
import type { List, Spec, Thing } from "../api/types";
import { ask } from "../components/dialog";
import { later } from "../components/later";
import { Part, shown } from "../components/part";
import type { Subject } from "../object/subject";
import { t } from "../text/messages";
import { ago } from "../text/units";

interface Revision {
  number: number;
  created: string | undefined;
  cause: string | undefined;
  template: NonNullable<Spec["template"]>;
}

/** A ReplicaSet or a ControllerRevision. */
type Keeper = Omit<Thing, "data"> & { revision?: number; data?: { spec?: Spec } };

function revisionOf({ metadata, revision, spec, data }: Keeper): Revision {
  const template: Revision["template"] & { $patch?: string } = structuredClone((data?.spec ?? spec)?.template ?? {});
  delete template.metadata?.labels?.["pod-template-hash"];
  delete template.$patch;
  return {
    number: revision ?? Number(metadata.annotations?.["deployment.kubernetes.io/revision"]),
    created: metadata.creationTimestamp,
    cause: metadata.annotations?.["kubernetes.io/change-cause"],
    template,
  };
}

/** The newest, which is the present one, first. */
async function revisionsOf({ kind, thing, related }: Subject): Promise<Revision[]> {
  const keepers = kind.kind === "Deployment" ? "replicasets" : "controllerrevisions";
  const path = `/apis/apps/v1/namespaces/${thing.metadata.namespace}/${keepers}`;
  const { items } = await get<List<Keeper>>(url(path, { labelSelector: related?.podSelector ?? "" }));
  return items
    .filter((one) => one.metadata.ownerReferences?.some((owner) => owner.uid === thing.metadata.uid))
    .map(revisionOf)
    .sort((a, b) => b.number - a.number);
}

@customElement("nk-revisions")
export class Revisions extends Part {
  @property({ attribute: false }) subject!: Subject;
  @property({ type: Number }) number = 0;
  private readonly all = new Live(this, () => once("revisions", () => revisionsOf(this.subject)));

  /** At first the one before the present. */
  get chosen(): Revision | undefined {
    return this.all.value?.find((one) => one.number === this.number) ?? this.all.value?.[1];
  }

  override render(): unknown {
    return shown(this.all, (all) => {
      const chosen = this.chosen;
      if (!chosen) return html`<p>${t("There is no earlier revision.")}</p>`;
      const difference = html`<nk-difference .older=${all[0]?.template} .newer=${chosen.template} .titles=${[t("Now"), t("Revision {number}", { number: chosen.number })]}></nk-difference>`;
      return html`<fieldset class="choices"><legend class="unseen">${t("Revisions")}</legend>
        ${all.map(
          (one, i) => html`<label>
          <input type="radio" name="revision" value=${one.number} ?disabled=${!i} .checked=${one === chosen}>
          <strong>${t("Revision {number}", { number: one.number })}</strong>
          <span>${one.template.spec?.containers?.map((container) => container.image).join(", ")} ${one.cause ?? nothing}</span>
          <span class="quiet">${i ? ago(one.created) : t("Now")}</span>
        </label>`,
        )}
      </fieldset>
      ${later("nk-difference", () => import("../edit/difference"), difference)}`;
    });
  }
}

export function rollBack(subject: Subject): void {
  const { name } = subject.thing.metadata;
  const dialog = ask({
    title: t("Roll back {name}", { name }),
    confirm: t("Roll back"),
    wide: true,
    body: (fields) =>
      html`<nk-revisions class="stack" .subject=${subject} .number=${Number(fields("revision"))}></nk-revisions>`,
    run: async () => {
      const chosen = dialog.querySelector<Revisions>("nk-revisions")?.chosen;
      if (!chosen) throw new Error(t("There is no earlier revision."));
      await send(
        "PATCH",
        pathTo(subject.kind, subject.thing),
        { spec: { template: { ...chosen.template, $patch: "replace" } } },
        STRATEGIC,
      );
      return t("{name} is being rolled back to revision {number}.", { name, number: chosen.number });
    },
  });
}
