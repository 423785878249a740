/** A shell in a container, or in a debug container beside it. */
import { FitAddon } from "@xterm/addon-fit";
import { Terminal } from "@xterm/xterm";
import { html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Execution } from "../api/exec";
import { Fault, STRATEGIC, send } from "../api/http";
import { containersOf, podPath, runningIn } from "../api/pods";
import { ask, field } from "../components/dialog";
import { choice, deed, notice, Part } from "../components/part";
import { lack, type Subject } from "../object/subject";
import { t } from "../text/messages";

const SHELL = [
  "sh",
  "-c",
  "export TERM=xterm-256color; if command -v bash >/dev/null; then exec bash; else exec sh; fi",
];

/** What lies between closes connections that are silent for a minute. */
const ALIVE_MILLIS = 25_000;

@customElement("nk-terminal")
export class Shell extends Part {
  @property({ attribute: false }) subject!: Subject;
  @state() private container = "";
  /** Why the last shell has ended; undefined while one runs or is awaited. */
  @state() private end: string | undefined;

  private readonly screen = new Terminal({
    fontFamily: "ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace",
    fontSize: 13,
    scrollback: 10_000,
    minimumContrastRatio: 4.5,
    theme: { background: "#10161c", foreground: "#dde4ea" },
  });
  private readonly fit = new FitAddon();
  private readonly sizes = new ResizeObserver(() => this.fit.fit());
  private execution: Execution | undefined;
  private timer = 0;

  protected override firstUpdated(): void {
    const frame = this.querySelector<HTMLElement>(".screen > div") ?? this;
    const tellSize = (): void => this.execution?.resize(this.screen.cols, this.screen.rows);
    this.screen.loadAddon(this.fit);
    this.screen.open(frame);
    this.screen.onData((text) => this.execution?.write(new TextEncoder().encode(text)));
    this.screen.onResize(tellSize);
    this.screen.attachCustomKeyEventHandler((event) => {
      const leaving = event.key === "Escape" && event.shiftKey;
      if (leaving) this.querySelector<HTMLElement>(".tools button")?.focus();
      return !leaving;
    });
    this.sizes.observe(frame);
    this.timer = window.setInterval(tellSize, ALIVE_MILLIS);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearInterval(this.timer);
    this.sizes.disconnect();
    this.use(this.container);
    this.screen.dispose();
  }

  protected override updated(): void {
    const running = runningIn(this.subject.thing);
    this.container ||= running[0] ?? "";
    if (this.isConnected && !this.execution && this.end === undefined && running.includes(this.container))
      this.connect();
  }

  private connect(): void {
    const command = { pod: this.subject.thing, container: this.container, command: SHELL, stdin: true, tty: true };
    const execution = new Execution(command, (bytes) => this.screen.write(bytes));
    const ended = (why: string): void => {
      if (this.execution !== execution) return;
      this.execution = undefined;
      this.end = why;
    };
    this.execution = execution;
    this.screen.write(`\r\n── ${this.container} ──\r\n`);
    void execution.opened.then(() => execution.resize(this.screen.cols, this.screen.rows));
    execution.ended.then(
      () => ended(t("The shell has exited.")),
      (thrown: unknown) =>
        ended(`${Fault.of(thrown).message} ${t("If the image has no shell, use a debug container.")}`),
    );
    this.screen.focus();
  }

  /** What is on the screen stays. */
  private use(container: string): void {
    this.execution?.close();
    this.execution = undefined;
    this.container = container;
    this.end = undefined;
    this.requestUpdate();
  }

  private debug(): void {
    const pod = this.subject.thing;
    const target = pod.spec?.containers?.find((one) => one.name === this.container) ?? pod.spec?.containers?.[0];
    const sharing = target && runningIn(pod).includes(target.name);
    ask({
      title: t("Add a debug container"),
      confirm: t("Add"),
      body: () => html`${field("image", t("Image"), { value: "busybox", hint: t("An image with a shell and your tools.") })}
        <p class="quiet">${t("It shares the pod’s network and can see the processes of {name}. It remains until the pod is deleted.", { name: target?.name })}</p>`,
      run: async (fields) => {
        const name = `debugger-${Math.random().toString(36).slice(2, 7)}`;
        const added = {
          name,
          image: fields("image"),
          command: ["sh"],
          stdin: true,
          tty: true,
          targetContainerName: sharing ? target.name : undefined,
        };
        await send("PATCH", podPath(pod, "ephemeralcontainers"), { spec: { ephemeralContainers: [added] } }, STRATEGIC);
        this.use(name);
        return t("{name} was created.", { name });
      },
    });
  }

  override render(): unknown {
    const running = runningIn(this.subject.thing);
    const names = [...new Set([...running, this.container])].filter(Boolean);
    const waiting = containersOf(this.subject.thing).find((one) => one.container.name === this.container)?.status?.state
      ?.waiting;
    const absent = `${this.container ? t("{name} is not running.", { name: this.container }) : t("No container of this pod is running.")} ${waiting?.message ?? waiting?.reason ?? ""}`;
    return html`<div class="tools">
        ${
          names.length
            ? choice(
                t("Container"),
                names.map((name) => [name, name]),
                this.container,
                (name) => this.use(name),
              )
            : nothing
        }
        ${deed(t("Add a debug container"), lack(this.subject, "patch", "ephemeralcontainers"), () => this.debug())}
        ${this.end === undefined ? nothing : html`<button class="primary" @click=${() => this.use(this.container)}>${t("Reconnect")}</button>`}
        <span class="gap"></span><span class="quiet">${t("Shift+Esc leaves the terminal.")}</span>
      </div>
      ${running.includes(this.container) ? (this.end ? notice(this.end) : nothing) : notice(absent)}
      <div class="screen"><div></div></div>`;
  }
}
