/** The masters: who leads, how far the others are, and what `nakhoda masters` and `backup` do. */
import { html, nothing, type TemplateResult } from "lit";
import { customElement } from "lit/decorators.js";
import { ROOT, send } from "../api/http";
import { Live, once, polled, view } from "../api/live";
import { Rights, rightsIn } from "../api/rights";
import type { List } from "../api/types";
import { ask } from "../components/dialog";
import { badge } from "../components/health";
import { card, deed, notice, Part, prose, shown, table } from "../components/part";
import { heading } from "../components/title";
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
    title: t("Transfer leadership to {name}", { name }),
    confirm: t("Transfer leadership"),
    body: () => html`<p>${t("Writes pause for about a second; none is lost.")}</p>`,
    run: () => send("POST", `${PATH}/${name}/transfer`, {}).then(() => t("{name} is now the leader.", { name })),
  });
}

function remove(name: string): void {
  ask({
    title: t("Remove {name}", { name }),
    confirm: t("Remove"),
    style: "danger",
    body: () =>
      html`<p>${t("It will no longer be a master. If it is still running, stop it on its machine with:")}</p><pre>nakhoda down --purge</pre>`,
    run: () => send("DELETE", `${PATH}/${name}`).then(() => t("{name} was removed.", { name })),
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
      t("Last contact"),
      t("Address"),
      t("Problem"),
      t("Actions"),
    ];
    const row = ({ metadata: { name }, spec, status }: Master): unknown[] => {
      const lack = (verb: string, resource: string): string | undefined =>
        rights.lack({ verb, group: "nakhoda.org", resource, name });
      return [
        html`<strong>${name}</strong> <span class="quiet">${name === this.group.value?.self ? t("connected") : ""}</span>`,
        badge(status.trouble ? "failing" : status.role === "Learner" ? "busy" : "ok", status.role),
        status.primary ? t("primary") : status.synchronous ? t("synchronous standby") : t("standby"),
        status.epoch,
        status.lagBytes === undefined ? "–" : bytes(status.lagBytes),
        status.lastContactSeconds === undefined ? "–" : `${number(status.lastContactSeconds, 1)} s`,
        `${spec.address}:${spec.apiPort}`,
        prose(status.trouble ?? "–"),
        html`${status.role === "Follower" ? deed(t("Transfer leadership"), lack("create", "masters/transfer"), () => handOver(name)) : nothing}
          ${status.role === "Alone" ? "–" : deed(t("Remove"), lack("delete", "masters"), () => remove(name), "careful")}`,
      ];
    };
    return html`${led ? nothing : html`<p class="notice failing">${t("There is no leader, so writes fail. If a majority of the masters is permanently lost, run “nakhoda masters alone” on a surviving master.")}</p>`}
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
    html`<p>${t("The cluster’s state and history, including all Secrets. Keys and certificates are never served by the API: also back up the master’s “pki” directory.")}</p>
      <p class="quiet">${encryption.needed.length ? t("Secrets are encrypted at rest with: {keys}.", { keys: encryption.needed.join(", ") }) : t("Secrets are not encrypted at rest.")}</p>
      ${lacking ? notice(lacking) : html`<p><a class="button" href="${ROOT}${BACKUP}?download=true" download>${t("Download a backup")}</a></p>`}
      <p class="quiet">${t("To restore it into a new cluster, run:")} <code>nakhoda restore FILE</code></p>`,
  );
}
