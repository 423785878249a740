/** Search over all kinds, and for the kinds themselves. */
import { html, nothing, render } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { get, pause, url } from "../api/http";
import { listableKinds, pluralOf } from "../api/kinds";
import { Live, once } from "../api/live";
import type { Judged } from "../api/types";
import { modal } from "../components/dialog";
import { badge } from "../components/health";
import { Part, refusal, typed } from "../components/part";
import { go, listAt, refAt } from "../components/places";
import { t } from "../text/messages";

const TYPING_MILLIS = 80;

interface Hit {
  address: string;
  name: string;
  where: string;
  state: unknown;
}

export function openSearch(namespace: string): void {
  const dialog = modal("palette", t("Search"));
  dialog.addEventListener("click", (event) => event.target === dialog && dialog.close());
  render(html`<nk-search .namespace=${namespace}></nk-search>`, dialog);
  // at once, or the first letters would be lost
  dialog.querySelector<Search>("nk-search")?.drawNow();
  dialog.showModal();
}

@customElement("nk-search")
export class Search extends Part {
  @property() namespace = "";
  @state() private words = "";
  @state() private chosen = 0;

  private readonly found = new Live<{ items: Judged[]; more: boolean }>(this, () =>
    this.words
      ? once(this.words, async (signal) => {
          await pause(TYPING_MILLIS);
          return get(url("/nakhoda/views/search", { q: this.words, limit: 30 }), { signal });
        })
      : undefined,
  );

  drawNow(): void {
    this.performUpdate();
  }

  private hits(): Hit[] {
    if (!this.words) return [];
    const word = this.words.toLowerCase();
    const kinds = listableKinds()
      .filter((kind) => kind.shortNames.includes(word) || (word.length > 2 && kind.resource.startsWith(word)))
      .slice(0, 3)
      .map((kind) => ({
        address: listAt(kind, { ns: this.namespace }),
        name: pluralOf(kind),
        where: `${t("List")} ${kind.group}`,
        state: nothing,
      }));
    const objects = (this.found.value?.items ?? []).map((one) => ({
      address: refAt(one),
      name: one.name,
      where: [one.kind, one.namespace].filter(Boolean).join(" · "),
      state: badge(one.health, one.reason),
    }));
    return [...kinds, ...objects];
  }

  private open(hit: Hit | undefined): void {
    if (!hit) return;
    this.closest("dialog")?.close();
    go(hit.address);
  }

  private key(event: KeyboardEvent): void {
    const hits = this.hits();
    if (event.key === "Enter") this.open(hits[this.chosen]);
    else if (event.key === "ArrowDown") this.chosen = Math.min(hits.length - 1, this.chosen + 1);
    else if (event.key === "ArrowUp") this.chosen = Math.max(0, this.chosen - 1);
    else return;
    event.preventDefault();
  }

  private type(event: Event): void {
    this.words = typed(event).trim();
    this.chosen = 0;
  }

  protected override updated(): void {
    this.querySelector("[aria-selected=true]")?.scrollIntoView({ block: "nearest" });
  }

  override render(): unknown {
    const hits = this.hits();
    return html`
      <input role="combobox" aria-label=${t("Search")} aria-controls="hits" aria-expanded=${hits.length > 0}
        aria-activedescendant=${hits.length ? `hit-${this.chosen}` : nothing} placeholder=${t("Name, kind, label=value, image or IP address")}
        autocomplete="off" autocapitalize="off" spellcheck="false" @input=${this.type} @keydown=${this.key}>
      <ul id="hits" role="listbox" aria-label=${t("Search")} ?hidden=${!hits.length}>
        ${hits.map(
          (
            hit,
            i,
          ) => html`<li id="hit-${i}" role="option" aria-selected=${i === this.chosen} @click=${() => this.open(hit)}>
          <strong>${hit.name}</strong><span class="quiet">${hit.where}</span>${hit.state}
        </li>`,
        )}
      </ul>
      ${refusal(this.found.fault)}
      ${this.words && this.found.value && !hits.length ? html`<p class="quiet">${t("No matches.")}</p>` : nothing}
      ${this.words && this.found.value?.more ? html`<p class="quiet">${t("There are more results; keep typing to narrow them.")}</p>` : nothing}`;
  }
}
