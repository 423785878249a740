/** The tokens by which further machines join, as `nakhoda token` makes them. */
import { html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { Fault, send, url } from "../api/http";
import { Live, watched } from "../api/live";
import type { List, Thing } from "../api/types";
import { ask } from "../components/dialog";
import { announce, card, Part, shown, table } from "../components/part";
import { t } from "../text/messages";
import { moment } from "../text/units";
import type { Group } from "./masters";

const SECRETS = "/api/v1/namespaces/kube-system/secrets";
const TYPE = "bootstrap.kubernetes.io/token";
const GROUPS = "system:bootstrappers:nakhoda:";
const LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789";
const VALID_MILLIS = 3_600_000;

function random(length: number): string {
  return Array.from(crypto.getRandomValues(new Uint32Array(length)), (value) => LETTERS[value % LETTERS.length]).join(
    "",
  );
}

async function invite({ caHash, server }: Group, role: "masters" | "workers"): Promise<void> {
  const [id, secret] = [random(6), random(16)];
  const stringData = {
    "token-id": id,
    "token-secret": secret,
    "usage-bootstrap-authentication": "true",
    "auth-extra-groups": GROUPS + role,
    expiration: new Date(Date.now() + VALID_MILLIS).toISOString().replace(/\.\d+/, ""),
  };
  await send("POST", SECRETS, { metadata: { name: `bootstrap-token-${id}` }, type: TYPE, stringData });
  ask({
    title: t("Run this on the new machine"),
    wide: true,
    body: () => html`<pre class="command">nakhoda join --token ${id}.${secret} --ca-hash ${caHash} ${server}${role === "masters" ? " --control-plane" : ""}</pre>
      <p class="quiet">${t("It is valid for an hour.")} ${role === "masters" ? t("Anyone with this token can obtain the cluster’s keys.") : nothing}</p>`,
  });
}

function told(work: Promise<unknown>): void {
  work.catch((thrown: unknown) => announce(Fault.of(thrown).message));
}

@customElement("nk-tokens")
export class Tokens extends Part {
  @property({ attribute: false }) group!: Group;
  private readonly tokens = new Live<List>(this, () => watched(url(SECRETS, { fieldSelector: `type=${TYPE}` })));

  override render(): unknown {
    const row = ({ metadata, data = {} }: Thing): unknown[] => [
      html`<code>${atob(data["token-id"] ?? "")}</code>`,
      atob(data["auth-extra-groups"] ?? "").replaceAll(GROUPS, ""),
      data.expiration ? moment(atob(data.expiration)) : "–",
      html`<button class="plain" @click=${() => told(send("DELETE", `${SECRETS}/${metadata.name}`))}>${t("Revoke")}</button>`,
    ];
    return card(
      t("Join tokens"),
      shown(
        this.tokens,
        ({ items }) => html`<p class="chips">
          <button @click=${() => told(invite(this.group, "masters"))}>${t("Add a master…")}</button>
          <button @click=${() => told(invite(this.group, "workers"))}>${t("Add a worker…")}</button>
        </p>
        ${items.length ? table(t("Token"), [t("Token"), t("For"), t("Valid until"), t("Actions")], items.map(row)) : nothing}`,
      ),
    );
  }
}
