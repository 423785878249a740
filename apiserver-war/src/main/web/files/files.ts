/** Files in and out of a pod. */
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Fault } from "../api/http";
import { Live, once } from "../api/live";
import { runningIn } from "../api/pods";
import type { Thing } from "../api/types";
import { ask } from "../components/dialog";
import { filePicker } from "../components/files";
import { announce, choice, download, notice, Part, refusal, shown, table, typed } from "../components/part";
import { t } from "../text/messages";
import { bytes, moment } from "../text/units";
import { type Entry, Folder } from "./folder";

@customElement("nk-files")
export class Files extends Part {
  @property({ attribute: false }) pod!: Thing;
  @state() private chosen = "";
  @state() private path = "/";
  @state() private fault: Fault | undefined;
  @state() private travelling = "";

  private readonly listing = new Live(this, () => {
    const folder = new Folder(this.pod, this.container, this.path);
    return this.container
      ? once(`${this.container} ${this.path}`, async () => ({ folder, entries: await folder.entries() }))
      : undefined;
  });

  private get container(): string {
    return this.chosen || (runningIn(this.pod)[0] ?? "");
  }

  private async transfer(name: string, work: () => Promise<void>): Promise<void> {
    this.fault = undefined;
    this.travelling = name;
    await work().catch((thrown: unknown) => {
      this.fault = Fault.of(thrown);
    });
    this.travelling = "";
  }

  private upload(files: File[]): void {
    const listing = this.listing.value;
    if (!listing || !files.length) return;
    const names = files.map((file) => file.name).join(", ");
    const write = (): Promise<void> =>
      this.transfer(names, async () => {
        for (const file of files) await listing.folder.write(file);
        announce(t("Uploaded: {names}", { names }));
      }).then(() => this.listing.refresh());
    const taken = files.map((file) => file.name).filter((name) => listing.entries.some((entry) => entry.name === name));
    if (!taken.length) {
      void write();
      return;
    }
    ask({
      title: t("Replace {names}?", { names: taken.join(", ") }),
      confirm: t("Replace"),
      style: "danger",
      body: () => html`<p>${t("The existing files in the container are overwritten.")}</p>`,
      run: () => write().then(() => ""),
    });
  }

  private drop(event: DragEvent): void {
    event.preventDefault();
    this.upload([...(event.dataTransfer?.files ?? [])]);
  }

  private row(folder: Folder, entry: Entry): unknown[] {
    const save = (): Promise<void> =>
      this.transfer(entry.name, async () =>
        download(entry.folder ? `${entry.name}.tar` : entry.name, await folder.read(entry)),
      );
    return [
      entry.folder
        ? html`<button class="plain" data-row @click=${() => (this.path = folder.pathOf(entry.name))}>${entry.name}/</button>`
        : entry.name,
      entry.folder || entry.size === undefined ? "" : bytes(entry.size),
      entry.changed ? moment(entry.changed) : "",
      html`<button class="plain" aria-label="${t("Download")} ${entry.name}" @click=${save}>${t("Download")}</button>`,
    ];
  }

  override render(): TemplateResult {
    const running = runningIn(this.pod);
    if (!running.length) return notice(t("No container of this pod is running."));
    return html`<div @drop=${this.drop}>
      <div class="tools">
        ${choice(
          t("Container"),
          running.map((name) => [name, name]),
          this.container,
          (name) => (this.chosen = name),
        )}
        <button ?disabled=${this.path === "/"} @click=${() => (this.path = this.path.replace(/\/[^/]*\/?$/, "") || "/")}>${t("Parent directory")}</button>
        <input class="gap" data-key="f" aria-label=${t("Directory")} .value=${this.path} @change=${(event: Event) => (this.path = typed(event).replace(/^\/*/, "/"))}>
        ${filePicker(t("Upload…"), (files) => this.upload(files))}
      </div>
      ${refusal(this.fault)}${this.travelling ? notice(t("Transferring: {names}", { names: this.travelling })) : nothing}
      ${shown(
        this.listing,
        ({ folder, entries }) =>
          html`<div class="card flush">${
            entries.length
              ? table(
                  t("Files"),
                  [t("Name"), t("Size"), t("Changed"), t("Download")],
                  entries.map((entry) => this.row(folder, entry)),
                )
              : html`<p class="quiet empty">${t("This directory is empty. Drop files here to upload them.")}</p>`
          }</div>`,
      )}
    </div>`;
  }
}
