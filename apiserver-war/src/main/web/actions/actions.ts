/** The buttons in the head of an object's page. */
import { html, type TemplateResult } from "lit";
import { MERGE, send } from "../api/http";
import { isBuiltIn, pathTo } from "../api/kinds";
import { ask, field } from "../components/dialog";
import { deed } from "../components/part";
import { go, listAt } from "../components/places";
import { lack, type Subject } from "../object/subject";
import { t } from "../text/messages";
import { oneMoreNode } from "../why/what-if";
import { cordon, drain } from "./node";
import { rollBack } from "./roll-back";

const MOST_REPLICAS = 1_000_000;

export function deedsFor(subject: Subject): TemplateResult[] {
  const { kind, thing, rights } = subject;
  const mayNotPatch = lack(subject, "patch");
  const deeds: TemplateResult[] = [];
  if (kind.subresources.includes("scale"))
    deeds.push(deed(t("Scale"), lack(subject, "patch", "scale"), () => scale(subject), "", "s"));
  if (isBuiltIn(kind, "Deployment", "StatefulSet", "DaemonSet")) {
    deeds.push(
      deed(t("Restart"), mayNotPatch, () => restart(subject)),
      deed(t("Roll back"), mayNotPatch, () => rollBack(subject)),
    );
  }
  if (isBuiltIn(kind, "Node")) {
    const mayNotAsk = rights.lack({ verb: "create", group: "nakhoda.org", resource: "whatifs" });
    deeds.push(
      deed(t("What if: add a node"), mayNotAsk, () => oneMoreNode(thing.metadata.name)),
      deed(thing.spec?.unschedulable ? t("Uncordon") : t("Cordon"), mayNotPatch, () => cordon(thing)),
      deed(t("Drain"), mayNotPatch ?? rights.lack({ verb: "create", resource: "pods/eviction" }), () => drain(thing)),
    );
  }
  if (kind.verbs.includes("delete"))
    deeds.push(deed(t("Delete"), lack(subject, "delete"), () => remove(subject), "careful"));
  return deeds;
}

function scale({ kind, thing }: Subject): void {
  const { namespace = "", name } = thing.metadata;
  const now = thing.spec?.replicas ?? 1;
  ask({
    title: t("Scale {name}", { name }),
    confirm: t("Scale"),
    wide: true,
    body: (fields) => {
      const replicas = Number(fields("replicas"));
      const tried =
        isBuiltIn(kind, "Deployment", "StatefulSet", "ReplicaSet") &&
        /^\d+$/.test(fields("replicas")) &&
        replicas !== now;
      return html`${field("replicas", t("Number of pods"), { value: now, range: [0, MOST_REPLICAS] })}
        ${tried ? html`<nk-what-if .spec=${{ scale: { kind: kind.kind, namespace, name, replicas } }}></nk-what-if>` : ""}`;
    },
    run: async (fields) => {
      const replicas = Number(fields("replicas"));
      await send("PATCH", `${pathTo(kind, thing)}/scale`, { spec: { replicas } }, MERGE);
      return t("{name} was scaled to {count}.", { name, count: replicas });
    },
  });
}

function restart({ kind, thing }: Subject): void {
  const { name } = thing.metadata;
  ask({
    title: t("Restart {name}", { name }),
    confirm: t("Restart"),
    body: () => html`<p>${t("Its pods are replaced according to its update strategy.")}</p>`,
    run: async () => {
      const annotations = { "kubectl.kubernetes.io/restartedAt": new Date().toISOString() };
      await send("PATCH", pathTo(kind, thing), { spec: { template: { metadata: { annotations } } } }, MERGE);
      return t("{name} is being restarted.", { name });
    },
  });
}

function remove({ kind, thing }: Subject): void {
  const { namespace, name, uid } = thing.metadata;
  const sweeping =
    isBuiltIn(kind, "Namespace", "PersistentVolumeClaim", "PersistentVolume") ||
    kind.resource === "customresourcedefinitions";
  ask({
    title: t("Delete {name}", { name: `${kind.kind} ${name}` }),
    confirm: t("Delete"),
    style: "danger",
    body: () =>
      sweeping
        ? html`<p>${t("Everything it contains is deleted too. Volume data cannot be restored.")}</p>${field("name", t("Type its name to confirm"))}`
        : html`<p>${t("Its dependents are deleted too. You can restore it from “History”.")}</p>`,
    run: async (fields) => {
      if (sweeping && fields("name") !== name) throw new Error(t("The name does not match."));
      await send("DELETE", pathTo(kind, thing), { propagationPolicy: "Background", preconditions: { uid } });
      go(listAt(kind, { ns: namespace }));
      return t("{name} is being deleted.", { name });
    },
  });
}
