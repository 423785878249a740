/** An object as it was: to be read, compared with another of its states, and put back. */
import { html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Fault, find, get, send, url } from "../api/http";
import { groupOf, type Kind, kindAt, pathOf } from "../api/kinds";
import { Live, once } from "../api/live";
import { rightsIn } from "../api/rights";
import type { Change, Changes, Thing } from "../api/types";
import "../edit/difference";
import { ask } from "../components/dialog";
import { announce, choice, deed, Part, shown } from "../components/part";
import { readable, written } from "../edit/fields";
import { yamlOf } from "../edit/yaml";
import { t } from "../text/messages";
import { moment } from "../text/units";

const NOW = "now";
const ALONE = "alone";

function before(revision: string): string {
  return String(BigInt(revision) - 1n);
}

function kindIn({ object }: Change): Kind {
  const kind = kindAt(groupOf(object.apiVersion), object.resource);
  if (!kind) throw new Fault(404, t("The cluster has no kind {name}.", { name: object.kind }));
  return kind;
}

function stateOf(change: Change, revision: string): Promise<Thing | undefined> {
  const path = pathOf(kindIn(change), change.object.namespace, change.object.name);
  return find<Thing>(url(path, { asOf: revision === NOW ? undefined : revision }));
}

@customElement("nk-past")
export class Past extends Part {
  @property({ attribute: false }) change!: Change;
  @state() private other = "";

  /** Of a deletion, the last state before it. */
  private get revision(): string {
    return this.change.type === "DELETED" ? before(this.change.revision) : this.change.revision;
  }

  private get compared(): string {
    return this.other || (this.change.type === "MODIFIED" ? before(this.revision) : ALONE);
  }

  private readonly states = new Live(this, () =>
    once(this.compared, async () => {
      const compared = this.compared;
      const [then, other] = await Promise.all([
        stateOf(this.change, this.revision),
        compared === ALONE ? undefined : stateOf(this.change, compared),
      ]);
      return { compared, then, other, rights: await rightsIn(this.change.object.namespace) };
    }),
  );

  private readonly versions = new Live(this, () =>
    once("versions", (signal) => {
      const { apiVersion, resource, namespace, name } = this.change.object;
      return get<Changes>(
        url("/nakhoda/history/changes", { group: groupOf(apiVersion), resource, namespace, name, what: "object" }),
        { signal },
      );
    }),
  );

  override render(): unknown {
    const { user, manager, revision, object } = this.change;
    const others = (this.versions.value?.items ?? []).filter(
      (one) => one.revision !== this.revision && one.type !== "DELETED",
    );
    const options: [string, string][] = [
      [ALONE, t("This revision only")],
      [before(this.revision), t("Compare with the previous revision")],
      [NOW, t("Compare with the current state")],
      ...others.map((one): [string, string] => [
        one.revision,
        t("Compare with {time}, by {user}", { time: moment(one.time), user: one.user }),
      ]),
    ];
    return shown(this.states, ({ compared, then, other, rights }) => {
      const lacking = rights.lack({
        verb: this.change.type === "DELETED" ? "create" : "update",
        ...kindIn(this.change),
        name: object.name,
      });
      const sides = [
        { title: t("This revision"), thing: then && readable(then) },
        {
          title: compared === NOW ? t("Now") : t("Revision {number}", { number: compared }),
          thing: other && readable(other),
        },
      ];
      const [older, newer] =
        compared !== NOW && compared !== ALONE && BigInt(compared) < BigInt(this.revision) ? sides.reverse() : sides;
      return html`<p class="quiet">${t("Revision {number}", { number: revision })} · ${user || t("unknown user")} ${manager ? `(${manager})` : nothing}</p>
        <div class="tools">
          ${choice(t("Compare"), options, this.compared, (value) => (this.other = value))}<span class="gap"></span>
          ${then ? deed(t("Restore…"), lacking, () => this.putBack(then).catch((thrown: unknown) => announce(Fault.of(thrown).message))) : nothing}
        </div>
        ${
          compared === ALONE
            ? html`<pre tabindex="0">${yamlOf(then && readable(then))}</pre>`
            : html`<nk-difference .older=${older?.thing} .newer=${newer?.thing} .titles=${[older?.title, newer?.title]}></nk-difference>`
        }`;
    });
  }

  private async putBack(then: Thing): Promise<void> {
    const { namespace, name } = this.change.object;
    const kind = kindIn(this.change);
    const present = await stateOf(this.change, NOW);
    const wanted = written(then);
    const body = present
      ? { ...wanted, metadata: { ...wanted.metadata, resourceVersion: present.metadata.resourceVersion } }
      : wanted;
    const write = (dryRun: boolean): Promise<Thing> =>
      send(
        present ? "PUT" : "POST",
        url(pathOf(kind, namespace, present ? name : ""), { dryRun: dryRun && "All" }),
        body,
      );
    const tried = await write(true);
    this.closest("dialog")?.close();
    ask({
      title: t("Restore {name} as of {time}", { name, time: moment(this.change.time) }),
      confirm: t("Restore"),
      wide: true,
      body: () =>
        html`<nk-difference .older=${present && written(present)} .newer=${written(tried)} .titles=${[t("Now"), t("After the change")]}></nk-difference>`,
      run: () => write(false).then(() => t("{name} was restored.", { name })),
    });
  }
}

export function openPast(change: Change): void {
  ask({
    title: `${change.object.kind} ${change.object.name}, ${moment(change.time)}`,
    wide: true,
    body: () => html`<nk-past class="stack" .change=${change}></nk-past>`,
  });
}
