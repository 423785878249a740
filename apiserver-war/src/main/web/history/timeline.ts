/** What happened, the newest first: changes, events, restarts and leadership, from the store's history. */
import { html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { repeat } from "lit/directives/repeat.js";
import { Fault, get, type Query, url } from "../api/http";
import { Live } from "../api/live";
import type { Change, Changes, Health } from "../api/types";
import { badge } from "../components/health";
import { announce, Part, prose, shown, toggle, typed } from "../components/part";
import { linkTo } from "../components/places";
import { type Message, t } from "../text/messages";
import { clock, day, moment } from "../text/units";

const PAGE = 100;
const MOST_REQUESTS = 20;
const SLOTS = 60;
const MOST_FIELDS = 2;

/** Controllers, the scheduler, agents and the API server itself. */
const OWN_PARTS = /^system:(?!serviceaccount:(?!kube-system:))/;

const SORTS: Record<Change["what"], Message> = {
  object: "Changes",
  event: "Events",
  restart: "Restarts",
  leadership: "Leadership",
  status: "Status",
};

const DEEDS: Record<Change["type"], [Health, Message]> = {
  ADDED: ["ok", "created"],
  MODIFIED: ["busy", "changed"],
  DELETED: ["idle", "deleted"],
};

function alarming(change: Change): boolean {
  return change.what === "restart" || Boolean(change.warning);
}

function happening(change: Change): unknown {
  if (change.what === "object") return badge(DEEDS[change.type][0], t(DEEDS[change.type][1]));
  if (alarming(change)) return badge("failing", change.what === "restart" ? t("restarted") : t("warning"));
  return html`<span class="quiet">${change.what === "event" ? t("event") : change.what === "status" ? t("status") : t("became leader")}</span>`;
}

function fieldsOf({ fields = [] }: Change): TemplateResult {
  const more = fields.length > MOST_FIELDS ? ", …" : "";
  return html`<code title=${fields.join("\n")}>${fields.slice(0, MOST_FIELDS).join(", ")}${more}</code>`;
}

/** The server may end a page early where few of the changes that it looks at are asked for. */
async function pageOf({ people, ...query }: Query, signal: AbortSignal | null): Promise<Changes> {
  let all: Changes = { items: [], continue: String(query.before ?? "") };
  for (let asked = 0; asked < MOST_REQUESTS && all.items.length < PAGE && (!asked || all.continue); asked++) {
    const page = await get<Changes>(url("/nakhoda/history/changes", { ...query, before: all.continue, limit: PAGE }), {
      signal,
    });
    all = {
      ...page,
      items: [...all.items, ...page.items.filter((item) => !people || !OWN_PARTS.test(item.user ?? ""))],
    };
  }
  return all;
}

/** When much happened, and when something went wrong. */
function strip(items: Change[]): TemplateResult {
  const first = Date.parse(items.at(-1)?.time ?? "");
  const span = Math.max(1, Date.now() - first);
  const slots = Map.groupBy(items, (item) =>
    Math.min(SLOTS - 1, Math.floor((SLOTS * (Date.parse(item.time) - first)) / span)),
  );
  const most = Math.max(...[...slots.values()].map((slot) => slot.length));
  const column = (_none: unknown, at: number): TemplateResult => {
    const slot = slots.get(at) ?? [];
    return html`<i class=${slot.some(alarming) ? "failing" : ""} style="height: ${100 * Math.sqrt(slot.length / most)}%"></i>`;
  };
  return html`<div class="strip" aria-hidden="true"><div>${Array.from({ length: SLOTS }, column)}</div>
    <p class="quiet"><span>${moment(items.at(-1)?.time ?? "")}</span><span>${t("Now")}</span></p></div>`;
}

@customElement("nk-timeline")
export class Timeline extends Part {
  @property({ attribute: false }) of: Query = {};
  @state() private sorts: readonly string[] = ["object", "event", "restart", "leadership"];
  @state() private until = "";
  @state() private people = false;
  /** Once earlier pages are asked for, the list stands still. */
  @state() private held: Changes | undefined;

  /** The question that `newest` has answered last. */
  private answered = "";

  private readonly newest = new Live<Changes>(this, () =>
    this.held ? undefined : { key: url("", this.query), read: (signal) => this.first(signal), every: 3000 },
  );

  private get query(): Query {
    return {
      ...this.of,
      people: this.people,
      what: this.sorts.join(","),
      before: this.until && new Date(this.until).toISOString(),
    };
  }

  /** After the first time only what is new is asked for. */
  private async first(signal: AbortSignal): Promise<Changes> {
    const key = url("", this.query);
    const known = this.answered === key ? this.newest.value : undefined;
    const since = known?.items[0]?.revision;
    const fresh = await pageOf({ ...this.query, since }, signal);
    this.answered = key;
    if (!known || !since || fresh.continue) return fresh;
    const items = [...fresh.items.filter((item) => BigInt(item.revision) > BigInt(since)), ...known.items];
    return items.length > PAGE
      ? { ...known, items: items.slice(0, PAGE), continue: items[PAGE - 1]?.revision ?? "" }
      : { ...known, items };
  }

  private async earlier(seen: Changes): Promise<void> {
    try {
      const page = await pageOf({ ...this.query, before: seen.continue }, null);
      this.held = { ...page, items: [...seen.items, ...page.items] };
    } catch (thrown) {
      announce(Fault.of(thrown).message);
    }
  }

  protected override willUpdate(changed: PropertyValues): void {
    if (["sorts", "until", "people"].some((name) => changed.has(name))) this.held = undefined;
  }

  private choose(sort: string, on: boolean): void {
    const sorts = on ? [...this.sorts, sort] : this.sorts.filter((one) => one !== sort);
    if (sorts.length) this.sorts = sorts;
  }

  override render(): unknown {
    return html`<div class="tools">
        ${Object.entries(SORTS).map(([sort, words]) => toggle(t(words), this.sorts.includes(sort), (on) => this.choose(sort, on)))}
        <span class="gap"></span>${toggle(t("Only changes by users"), this.people, (on) => (this.people = on))}
        <label>${t("Before")} <input type="datetime-local" @change=${(event: Event) => (this.until = typed(event))}></label>
      </div>
      ${shown(this.newest, (newest) => this.line(this.held ?? newest))}`;
  }

  private line(changes: Changes): TemplateResult {
    const { items, oldest } = changes;
    const days = Map.groupBy(items, (item) => day(item.time));
    const heads = [t("Time"), t("Change"), t("Object"), t("Details"), t("User")];
    return html`<div class="card flush">
      ${
        items.length
          ? html`${strip(items)}<div class="scrolls" tabindex="0" role="group" aria-label=${t("History")}><table class="line">
          <thead><tr>${heads.map((head) => html`<th scope="col">${head}</th>`)}<td></td></tr></thead>
          ${[...days].map(
            ([date, ofDay]) => html`<tbody><tr><th colspan="6" scope="rowgroup">${date}</th></tr>
            ${repeat(
              ofDay,
              (item) => `${item.revision} ${item.what}`,
              (item) => this.row(item),
            )}</tbody>`,
          )}
        </table></div>`
          : html`<p class="quiet empty">${t("No matching changes.")}</p>`
      }
      <footer class="pager">
        ${oldest ? html`<span class="quiet">${t("The history starts at {time}.", { time: moment(oldest) })}</span>` : nothing}
        ${changes.continue ? html`<button @click=${() => this.earlier(changes)}>${t("Earlier")}</button>` : nothing}
      </footer>
    </div>`;
  }

  private row(change: Change): TemplateResult {
    const open = async (): Promise<void> => (await import("./past")).openPast(change);
    const stored = change.what !== "event" && change.what !== "leadership";
    return html`<tr>
      <td><time datetime=${change.time}>${clock(change.time)}</time></td>
      <td>${happening(change)}</td>
      <td>${linkTo(change.object)}</td>
      <td>${prose(change.note || fieldsOf(change))}</td>
      <td class="quiet" title="${change.user ?? ""} ${change.manager ?? ""}">${change.user?.replace(/^system:(serviceaccount:kube-system:)?/, "")}</td>
      <td>${stored ? html`<button class="plain" data-row @click=${open}>${t("Open")}</button>` : nothing}</td>
    </tr>`;
  }
}
