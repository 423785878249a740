import { html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { Fault } from "../api/http";
import { Part, refusal } from "../components/part";
import { t } from "../text/messages";
import { logIn, type Proof, type Session } from "./session";

@customElement("nk-login")
export class Login extends Part {
  @property({ attribute: false }) session!: Session;
  @property({ attribute: false }) fault: Fault | undefined;

  private async enter(proof: Proof): Promise<void> {
    try {
      await logIn(proof);
      this.dispatchEvent(new Event("entered"));
    } catch (thrown) {
      this.fault = Fault.of(thrown);
    }
  }

  private submit(event: SubmitEvent): void {
    event.preventDefault();
    void this.enter({ token: String(new FormData(event.target as HTMLFormElement).get("token")).trim() });
  }

  override render(): unknown {
    const { certificate, oidc } = this.session;
    return html`<main class="login card stack">
      <h1><img src="icon.svg" alt="" width="28" height="28">Nakhoda</h1>
      ${refusal(this.fault)}
      ${oidc ? html`<a class="button primary" href="api/oidc">${t("Log in with your organisation’s account")}</a>` : nothing}
      ${certificate ? html`<button class="primary" @click=${() => this.enter({ certificate: true })}>${t("Log in as {name} with your client certificate", { name: certificate })}</button>` : nothing}
      <form class="stack" @submit=${this.submit}>
        <label class="field"><span>${t("Token")}</span><input name="token" type="password" required autocomplete="off"></label>
        <button class=${oidc || certificate ? "" : "primary"}>${t("Log in")}</button>
      </form>
      <dl class="hints">
        <dt>${t("A one-time login link, created on a master")}</dt><dd><code>nakhoda console</code></dd>
        <dt>${t("A service account token")}</dt><dd><code>kubectl create token NAME</code></dd>
      </dl>
    </main>`;
  }
}
