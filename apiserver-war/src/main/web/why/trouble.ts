/** Why a container does not run or is not ready: how it ended, what it wrote last and what its probes said, in one place. */
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { request, url } from "../api/http";
import { Live } from "../api/live";
import { type Contained, containersOf, podPath } from "../api/pods";
import type { KubeEvent, Probe } from "../api/types";
import { type Markup, Part, prose, shown, table } from "../components/part";
import { lastSeen } from "../object/details";
import { lack, type Subject } from "../object/subject";
import { type Message, t } from "../text/messages";
import { ago } from "../text/units";

const LAST_LINES = 20;
const RECENT_MILLIS = 10 * 60_000;

const EXITS: Record<number, Message> = {
  0: "The program exited, but this container is expected to keep running.",
  126: "The command could not be run.",
  127: "The command was not found in the image.",
  137: "It was killed (SIGKILL), for example after a failed liveness probe.",
  139: "The program crashed with a segmentation fault.",
  143: "It was terminated (SIGTERM), for example after a failed liveness probe.",
};

function troubled({ status, sort }: Contained): boolean {
  if (!status || sort === "debug") return false;
  const { waiting, terminated, running } = status.state ?? {};
  const died = Date.parse(status.lastState?.terminated?.finishedAt ?? "");
  if (waiting) return !["ContainerCreating", "PodInitializing"].includes(waiting.reason ?? "");
  if (terminated) return terminated.exitCode !== 0 || status.restartCount > 0;
  return Boolean(running) && ((sort === "main" && !status.ready) || Date.now() - died < RECENT_MILLIS);
}

function asks({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet) return `GET :${httpGet.port}${httpGet.path ?? "/"}`;
  return exec ? exec.command.join(" ") : tcpSocket ? `TCP :${tcpSocket.port}` : `gRPC :${grpc?.port}`;
}

function probes({ container }: Contained, events: KubeEvent[]): Markup {
  const declared = Object.entries({
    Startup: container.startupProbe,
    Liveness: container.livenessProbe,
    Readiness: container.readinessProbe,
  });
  const rows = declared.flatMap(([name, probe]) => {
    const [failed] = events
      .filter(
        (event) =>
          event.involvedObject.fieldPath?.includes(`{${container.name}}`) && event.message?.startsWith(`${name} probe`),
      )
      .sort((a, b) => lastSeen(b).localeCompare(lastSeen(a)));
    const result = failed ? `${ago(lastSeen(failed))}: ${failed.message}` : t("No failures recorded.");
    return probe ? [[name, html`<code>${asks(probe)}</code>`, prose(result)]] : [];
  });
  return rows.length
    ? table(t("Probes"), [t("Probe"), t("Check"), t("Last failure")], rows)
    : html`<p class="quiet">${t("It has no probes.")}</p>`;
}

function trouble(subject: Subject, one: Contained, events: KubeEvent[]): TemplateResult {
  const { state = {}, lastState, restartCount = 0 } = one.status ?? {};
  const name = one.container.name;
  const end = state.terminated ?? lastState?.terminated;
  const meaning =
    end?.reason === "OOMKilled"
      ? "It was killed for exceeding its memory limit (OOMKilled)."
      : EXITS[end?.exitCode ?? -1];
  const log = url(podPath(subject.thing, "log"), {
    container: name,
    tailLines: LAST_LINES,
    previous: Boolean(end && state.running),
  });
  const begun = end ?? state.running;
  return html`<section class="card trouble">
    <header><h2>${end ? t("Why {name} terminated", { name }) : state.running ? t("Why {name} is not ready", { name }) : t("Why {name} does not start", { name })}</h2></header>
    ${
      end
        ? html`<p><strong>${t("Exit code {code}", { code: String(end.exitCode) })}</strong> (${end.reason}), ${ago(end.finishedAt)}.
      ${meaning ? t(meaning) : ""} ${t("{count} restart so far.|{count} restarts so far.", { count: restartCount })}</p>`
        : nothing
    }
    ${end?.message ? html`<pre tabindex="0">${end.message}</pre>` : nothing}
    ${state.waiting ? html`<p class=${end ? "quiet" : ""}>${state.waiting.reason}: ${state.waiting.message}</p>` : nothing}
    ${begun ? html`${lack(subject, "get", "log") ?? html`<nk-last-lines .path=${log} .run=${restartCount}></nk-last-lines>`}${probes(one, events)}` : nothing}
  </section>`;
}

export function troubles(subject: Subject, events: KubeEvent[]): TemplateResult[] {
  const { metadata, status } = subject.thing;
  if (metadata.deletionTimestamp || status?.phase === "Succeeded") return [];
  return containersOf(subject.thing)
    .filter(troubled)
    .map((one) => trouble(subject, one, events));
}

@customElement("nk-last-lines")
export class LastLines extends Part {
  @property() path = "";
  @property({ type: Number }) run = 0;

  private readonly lines = new Live(this, () => ({
    key: `${this.path} ${this.run}`,
    read: async (signal) => (await request(this.path, { signal })).text(),
    every: 5000,
  }));

  override render(): unknown {
    return shown(this.lines, (text) =>
      text
        ? html`<pre tabindex="0" role="group" aria-label=${t("Last log lines")}>${text}</pre>`
        : html`<p class="quiet">${t("No log output.")}</p>`,
    );
  }
}
