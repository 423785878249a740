/** What stands around every page: search, namespace, navigation, the person. */
import { html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import { runImage } from "../actions/run";
import { connection } from "../api/http";
import { discover } from "../api/kinds";
import { Live, once, view } from "../api/live";
import { Rights, rightsIn } from "../api/rights";
import { dropped } from "../components/files";
import { choice, deed, Part, shown, typed } from "../components/part";
import { adjust, go, here, type Place, pageAt } from "../components/places";
import { LANGUAGES, language, switchLanguage, t } from "../text/messages";
import { listenToKeys, showKeys } from "./keys";
import { navigation } from "./navigation";
import { pageFor } from "./pages";
import { openSearch } from "./search";
import { logOut, type Session } from "./session";

interface Access {
  everywhere: boolean;
  namespaces: string[];
}

@customElement("nk-frame")
export class Frame extends Part {
  @property({ attribute: false }) session!: Session;
  @state() private place: Place = here();
  @state() private silent = false;
  @state() private menu = false;

  private namespace = "";
  private readonly kinds = new Live(this, () => once("kinds", () => discover().then(() => true)));
  private readonly access = new Live<Access>(this, () => view("access", {}));
  private readonly rights = new Live(this, () => {
    const within = this.namespace || (this.access.value?.everywhere ? "" : (this.access.value?.namespaces[0] ?? ""));
    return { key: within, read: () => Promise.all([rightsIn(within), rightsIn("")]), every: 30_000 };
  });

  override connectedCallback(): void {
    super.connectedCallback();
    window.addEventListener("hashchange", () => {
      this.place = here();
      this.menu = false;
    });
    for (const news of ["silent", "heard"]) {
      connection.addEventListener(news, () => {
        this.silent = news === "silent";
      });
    }
    this.addEventListener("dragover", (event) => event.dataTransfer?.types.includes("Files") && event.preventDefault());
    this.addEventListener("drop", this.create);
    listenToKeys();
  }

  private create(event: DragEvent): void {
    if (event.defaultPrevented || !event.dataTransfer?.files.length) return;
    event.preventDefault();
    dropped.push(...event.dataTransfer.files);
    go(pageAt("create", { ns: this.namespace }));
    this.querySelector("nk-create")?.dispatchEvent(new Event("dropped"));
  }

  /** An object's page keeps the namespace from which one came; who has one only is always in it. */
  protected override willUpdate(): void {
    const access = this.access.value;
    const only = access && !access.everywhere && access.namespaces.length === 1 ? access.namespaces[0] : undefined;
    const { page, namespace, query } = this.place;
    this.namespace = only ?? (page === "object" ? this.namespace && (namespace || this.namespace) : (query.ns ?? ""));
  }

  protected override updated(changed: PropertyValues): void {
    const before = changed.get("place") as Place | undefined;
    if (before && keyOf(before) !== keyOf(this.place)) {
      this.querySelector("main")?.focus({ preventScroll: true });
      window.scrollTo(0, 0);
    }
  }

  private chooseNamespace(namespace: string): void {
    if (this.place.page === "object") go(pageAt("", { ns: namespace }));
    else adjust({ ns: namespace, offset: undefined });
  }

  override render(): unknown {
    const [rights, clusterRights] = this.rights.value ?? [Rights.NONE, Rights.NONE];
    const names = [...new Set([...(this.access.value?.namespaces ?? []), this.namespace])].filter(Boolean);
    const mayRun = rights.lack({ verb: "create", group: "apps", resource: "deployments" });
    return html`
      <button class="skip" @click=${() => this.querySelector("main")?.focus()}>${t("Skip to the content")}</button>
      <header class="top">
        <button class="menu" aria-expanded=${this.menu} aria-label=${t("Menu")} @click=${() => (this.menu = !this.menu)}>☰</button>
        <a class="brand" href=${pageAt("", { ns: this.namespace })} aria-label="Nakhoda"><img src="icon.svg" alt="" width="22" height="22"><span>Nakhoda</span></a>
        <select aria-label=${t("Namespace")} data-key="n" @change=${(event: Event) => this.chooseNamespace(typed(event))}>
          ${names.length > 1 || !this.namespace || this.access.value?.everywhere ? html`<option value="" .selected=${!this.namespace}>${t("All namespaces")}</option>` : nothing}
          ${names.map((name) => html`<option .selected=${name === this.namespace}>${name}</option>`)}
        </select>
        <button class="search" data-key="/" aria-label=${t("Search")} @click=${() => openSearch(this.namespace)}>${t("Search")}<kbd aria-hidden="true">/</kbd></button>
        <div class="deeds">
          <a class="button" data-key="c" href=${pageAt("create", { ns: this.namespace })}>${t("Create from YAML")}</a>
          ${deed(t("Run an image"), mayRun, () => runImage(this.namespace || "default"), "primary", "r")}
        </div>
      </header>
      <aside class=${this.menu ? "open" : ""} aria-label=${t("Menu")}>
        ${navigation(this.place, this.namespace, rights, clusterRights)}
        <div class="person">
          <strong title=${this.session.user?.groups.join(", ") ?? ""}>${this.session.user?.name.replace(/^system:serviceaccount:/, "")}</strong>
          <button class="plain" @click=${logOut}>${t("Log out")}</button>
          <button class="plain" data-key="?" @click=${showKeys}>${t("Keyboard")}</button>
          ${choice(t("Language"), Object.entries(LANGUAGES), language, switchLanguage)}
        </div>
      </aside>
      <main tabindex="-1">
        ${this.silent ? html`<p class="notice busy" role="status">${t("The master is not responding. The data shown may be stale; the console keeps retrying.")}</p>` : nothing}
        ${shown(this.kinds, () => shown(this.access, () => keyed(keyOf(this.place), pageFor(this.place, this.namespace))))}
      </main>
      <div id="announcements" role="status"></div>`;
  }
}

function keyOf({ page, group, resource, namespace, name }: Place): string {
  return [page, group, resource, namespace, name].join("/");
}
