/** The masters: who leads, how far the others are, and what `nakhoda masters` and `backup` do. */
import { html, nothing, type TemplateResult } from "lit";
import { customElement } from "lit/decorators.js";
import { ROOT, send } from "../api/http";
import { Live, once, polled, view } from "../api/live";
import { Rights, rightsIn } from "../api/rights";
import type { List } from "../api/types";
import { ask } from "../part/dialog";
import { badge } from "../part/health";
import { card, deed, notice, Part, prose, shown, table } from "../part/part";
import { heading } from "../part/title";
import { t } from "../text/messages";
import { bytes, number } from "../text/units";
import "./tokens";

const PATH = "/apis/nakhoda.org/v1/masters";
const BACKUP = "/nakhoda/backup";

interface Master {
  metadata: { name: string };
  spec: { address: string; apiPort: number };
  status: {
    role: string;
    primary?: boolean;
    synchronous?: boolean;
    epoch?: number;
    lagBytes?: number;
    lastContactSeconds?: number;
    trouble?: string;
  };
}

export interface Group {
  self: string;
  server: string;
  caHash: string;
  encryption: { configured: string[]; needed: string[]; rewriting: boolean; lack: string };
}

function handOver(name: string): void {
  ask({
    title: t("Hand over to {name}", { name }),
    confirm: t("Hand over"),
    body: () => html`<p>${t("Writes wait for about a second; none is lost.")}</p>`,
    run: () => send("POST", `${PATH}/${name}/transfer`, {}).then(() => t("{name} leads.", { name })),
  });
}

function remove(name: string): void {
  ask({
    title: t("Remove {name}", { name }),
    confirm: t("Remove"),
    style: "danger",
    body: () =>
      html`<p>${t("It is no master any more. If it still runs, stop it on its machine with:")}</p><pre>nakhoda down --purge</pre>`,
    run: () => send("DELETE", `${PATH}/${name}`).then(() => t("{name} is removed.", { name })),
  });
}

@customElement("nk-masters")
export class Masters extends Part {
  private readonly members = new Live<List<Master>>(this, () => polled(PATH, 1000));
  private readonly group = new Live<Group>(this, () => view("masters", {}));
  private readonly rights = new Live(this, () => once("rights", () => rightsIn("")));

  override render(): unknown {
    const rights = this.rights.value ?? Rights.NONE;
    const group = this.group.value;
    return html`<header class="page">${heading(t("Masters"))}</header>
      ${shown(this.members, ({ items }) => this.list(items, rights))}
      ${group ? html`<div class="pair">${backup(rights, group)}<nk-tokens .group=${group}></nk-tokens></div>` : nothing}`;
  }

  private list(masters: Master[], rights: Rights): TemplateResult {
    const led = masters.some(({ status }) => status.role === "Leader" || status.role === "Alone");
    const heads = [
      t("Name"),
      t("Role"),
      t("Database"),
      t("Epoch"),
      t("Lag"),
      t("Contact"),
      t("Address"),
      t("Trouble"),
      t("Actions"),
    ];
    const row = ({ metadata: { name }, spec, status }: Master): unknown[] => {
      const lack = (verb: string, resource: string): string | undefined =>
        rights.lack({ verb, group: "nakhoda.org", resource, name });
      return [
        html`<strong>${name}</strong> <span class="quiet">${name === this.group.value?.self ? t("answers you") : ""}</span>`,
        badge(status.trouble ? "failing" : status.role === "Learner" ? "busy" : "ok", status.role),
        status.primary ? t("is written") : status.synchronous ? t("confirms") : t("follows"),
        status.epoch,
        status.lagBytes === undefined ? "–" : bytes(status.lagBytes),
        status.lastContactSeconds === undefined ? "–" : `${number(status.lastContactSeconds, 1)} s`,
        `${spec.address}:${spec.apiPort}`,
        prose(status.trouble ?? "–"),
        html`${status.role === "Follower" ? deed(t("Hand over"), lack("create", "masters/transfer"), () => handOver(name)) : nothing}
          ${status.role === "Alone" ? "–" : deed(t("Remove"), lack("delete", "masters"), () => remove(name), "careful")}`,
      ];
    };
    return html`${led ? nothing : html`<p class="notice failing">${t("Nobody leads, and nothing is written. If most masters are lost for good, run “nakhoda masters alone” on one that is left.")}</p>`}
      ${masters.length < 3 ? notice(t("With three masters the cluster survives the loss of any one.")) : nothing}
      ${card(t("Members"), table(t("Members"), heads, masters.map(row)))}`;
  }
}

function backup(rights: Rights, { encryption }: Group): TemplateResult {
  const lacking = rights.mayRead(BACKUP)
    ? encryption.lack
    : t("You lack the permission “{permission}” in the cluster.", { permission: `get ${BACKUP}` });
  return card(
    t("Backup"),
    html`<p>${t("The cluster’s state and history, with every Secret. Keys and certificates never leave a master by the API: keep a copy of its folder “pki”, too.")}</p>
      <p class="quiet">${encryption.needed.length ? t("Secrets are encrypted at rest with: {keys}.", { keys: encryption.needed.join(", ") }) : t("Secrets are not encrypted at rest.")}</p>
      ${lacking ? notice(lacking) : html`<p><a class="button" href="${ROOT}${BACKUP}?download=true" download>${t("Download a backup")}</a></p>`}
      <p class="quiet">${t("A new cluster is made of it by:")} <code>nakhoda restore FILE</code></p>`,
  );
}
