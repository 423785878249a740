/** Cordoning and draining, by the rules of `kubectl drain --ignore-daemonsets`. */
import { html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Fault, get, MERGE, pause, send, url } from "../api/http";
import { Live, once } from "../api/live";
import { podPath } from "../api/pods";
import type { Health, List, Thing } from "../api/types";
import { ask } from "../components/dialog";
import { badge } from "../components/health";
import { announce, Part, prose, shown, table } from "../components/part";
import { type Message, t } from "../text/messages";

const AGAIN_MILLIS = 2000;
const TOO_MANY = 429;

type Verdict = "refuses" | "loses" | "leaves" | "stays" | "gone";

interface Tenant {
  pod: Thing;
  verdict: Verdict;
  why: string;
}

/** In the order in which they are listed. */
const VERDICTS: Record<Verdict, [Health, Message]> = {
  refuses: ["failing", "blocked"],
  loses: ["failing", "needs confirmation"],
  leaves: ["busy", "to be evicted"],
  stays: ["idle", "skipped"],
  gone: ["ok", "evicted"],
};

function close(node: string, unschedulable: boolean): Promise<unknown> {
  return send("PATCH", `/api/v1/nodes/${node}`, { spec: { unschedulable } }, MERGE);
}

export function cordon({ metadata: { name }, spec }: Thing): void {
  close(name, !spec?.unschedulable).then(
    () => announce(spec?.unschedulable ? t("{name} was uncordoned.", { name }) : t("{name} was cordoned.", { name })),
    (thrown: unknown) => announce(Fault.of(thrown).message),
  );
}

async function podsOn(node: string): Promise<Thing[]> {
  return (await get<List>(url("/api/v1/pods", { fieldSelector: `spec.nodeName=${node}` }))).items;
}

function judge(pod: Thing): Tenant {
  const owner = pod.metadata.ownerReferences?.find((one) => one.controller);
  const ended = pod.status?.phase === "Succeeded" || pod.status?.phase === "Failed";
  if (pod.metadata.annotations?.["kubernetes.io/config.mirror"])
    return { pod, verdict: "stays", why: t("It is a static pod of the node.") };
  if (ended) return { pod, verdict: "leaves", why: "" };
  if (owner?.kind === "DaemonSet") return { pod, verdict: "stays", why: t("It belongs to a DaemonSet.") };
  if (!owner) return { pod, verdict: "loses", why: t("No controller would recreate it.") };
  if (pod.spec?.volumes?.some((volume) => volume.emptyDir))
    return { pod, verdict: "loses", why: t("The data in its emptyDir volumes would be lost.") };
  return { pod, verdict: "leaves", why: "" };
}

/** Gives the tenant as it stands afterwards. */
async function evict(tenant: Tenant, dryRun: boolean): Promise<Tenant> {
  const { name, namespace, uid } = tenant.pod.metadata;
  const eviction = {
    apiVersion: "policy/v1",
    kind: "Eviction",
    metadata: { name, namespace },
    deleteOptions: { preconditions: { uid } },
  };
  try {
    await send("POST", url(podPath(tenant.pod, "eviction"), { dryRun: dryRun && "All" }), eviction);
    return tenant;
  } catch (thrown) {
    const fault = Fault.of(thrown);
    if (fault.code === 404 || fault.code === 409) return { ...tenant, verdict: "gone" };
    const why = [fault.code === TOO_MANY ? fault.causes[0]?.message || fault.message : fault.message, tenant.why].join(
      " ",
    );
    return { ...tenant, verdict: "refuses", why };
  }
}

@customElement("nk-drain")
export class Drain extends Part {
  @property() node = "";
  @state() private progress: Tenant[] | undefined;

  private readonly preview = new Live(this, () =>
    once(this.node, async () =>
      Promise.all(
        (await podsOn(this.node))
          .map(judge)
          .map((tenant) => (tenant.verdict === "stays" ? tenant : evict(tenant, true))),
      ),
    ),
  );

  /** Ends when all have left, or the dialog is closed. Those that a budget holds back are asked again. */
  async run(losses: boolean, closed: AbortSignal): Promise<boolean> {
    const loses = (tenants: Tenant[]): boolean => !losses && tenants.some((one) => one.verdict === "loses");
    const agreement = new Error(
      t("Some pods would lose data or not be recreated. Confirm that, or move them manually."),
    );
    if (loses((await podsOn(this.node)).map(judge))) throw agreement;
    await close(this.node, true);
    const seen = new Map<string | undefined, Tenant>();
    while (!closed.aborted) {
      const present = (await podsOn(this.node)).map(judge);
      if (loses(present)) throw agreement;
      for (const [uid, tenant] of seen) seen.set(uid, { ...tenant, verdict: "gone", why: "" });
      const asked = present.map((one) =>
        one.verdict === "stays" || one.pod.metadata.deletionTimestamp ? one : evict(one, false),
      );
      for (const tenant of await Promise.all(asked)) seen.set(tenant.pod.metadata.uid, tenant);
      this.progress = [...seen.values()];
      if (present.every((one) => one.verdict === "stays")) return true;
      await pause(AGAIN_MILLIS);
    }
    return false;
  }

  override render(): unknown {
    const order = Object.keys(VERDICTS);
    return shown(this.preview, (preview) => {
      const tenants = (this.progress ?? preview).toSorted(
        (a, b) => order.indexOf(a.verdict) - order.indexOf(b.verdict),
      );
      const rows = tenants.map(({ pod: { metadata }, verdict, why }) => [
        `${metadata.namespace}/${metadata.name}`,
        badge(VERDICTS[verdict][0], t(VERDICTS[verdict][1])),
        prose(why),
      ]);
      return html`${rows.length ? table("Pods", ["Pod", t("Outcome"), t("Reason")], rows) : html`<p>${t("No pod is on this node.")}</p>`}
        ${preview.some((one) => judge(one.pod).verdict === "loses") ? html`<label><input type="checkbox" name="losses"> ${t("Also evict pods that would lose data or not be recreated")}</label>` : nothing}`;
    });
  }
}

export function drain({ metadata: { name } }: Thing): void {
  const dialog = ask({
    title: t("Drain {name}", { name }),
    confirm: t("Drain"),
    style: "danger",
    wide: true,
    body: () => html`<p>${t("The node is cordoned and its pods are evicted. Draining continues while this dialog is open.")}</p>
      <nk-drain class="stack" .node=${name}></nk-drain><nk-what-if .spec=${{ drain: name }}></nk-what-if>`,
    run: async (fields, closed) =>
      (await dialog.querySelector<Drain>("nk-drain")?.run(Boolean(fields("losses")), closed))
        ? t("{name} was drained.", { name })
        : t("The drain was cancelled; {name} stays cordoned.", { name }),
  });
}
