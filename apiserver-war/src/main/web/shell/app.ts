/** The login, or the console for who is logged in. */
import { html } from "lit";
import { customElement, state } from "lit/decorators.js";
import { connection, Fault, pause } from "../api/http";
import { Part, refusal } from "../components/part";
import { here } from "../components/places";
import "./frame";
import "./login";
import { currentSession, logIn, type Session } from "./session";

@customElement("nk-app")
export class App extends Part {
  @state() private session: Session | undefined;
  @state() private fault: Fault | undefined;
  private asking = false;

  override connectedCallback(): void {
    super.connectedCallback();
    connection.addEventListener("refused", () => this.session?.user && this.enter());
    window.addEventListener("hashchange", () => here().page === "login" && this.enter());
    void this.enter();
  }

  private async enter(): Promise<void> {
    if (this.asking) return;
    this.asking = true;
    const { page, query } = here();
    // a ticket has no business in the browser's history
    if (page === "login") location.replace("#/");
    let refused = page === "login" && query.error ? new Fault(401, query.error) : undefined;
    if (page === "login" && query.ticket)
      refused = await logIn({ ticket: query.ticket }).then(() => undefined, Fault.of);
    const session = await this.awaitSession();
    // somebody else must not find what this person has seen and was allowed
    if (this.session?.user && this.session.user.name !== session.user?.name) location.reload();
    this.session = session;
    this.fault = refused;
    this.asking = false;
  }

  private async awaitSession(): Promise<Session> {
    for (;;) {
      try {
        return await currentSession();
      } catch (thrown) {
        this.fault = Fault.of(thrown);
        await pause(1000);
      }
    }
  }

  override render(): unknown {
    if (!this.session) return refusal(this.fault);
    return this.session.user
      ? html`<nk-frame .session=${this.session}></nk-frame>`
      : html`<nk-login .session=${this.session} .fault=${this.fault} @entered=${this.enter}></nk-login>`;
  }
}
