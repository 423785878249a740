/** Files that people hand to the console. */
import { html, type TemplateResult } from "lit";

/** Dropped somewhere on the console, and not yet taken by the page that creates objects. */
export const dropped: File[] = [];

/** Also as Windows saves it: in UTF-16, with a byte-order mark, with its own line ends. */
export async function textOf(file: File): Promise<string> {
  const content = new Uint8Array(await file.arrayBuffer());
  const [first, second] = content;
  const little = first === 0xff || second === 0;
  const encoding = little ? "utf-16le" : first === 0xfe || first === 0 ? "utf-16be" : "utf-8";
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(content);
  } catch {
    text = new TextDecoder("windows-1252").decode(content);
  }
  return text.replace(/\r\n?/g, "\n");
}

export function filePicker(label: string, take: (files: File[]) => void): TemplateResult {
  const picked = (event: Event): void => {
    const input = event.target as HTMLInputElement;
    take([...(input.files ?? [])]);
    input.value = "";
  };
  return html`<label class="button">${label}<input class="unseen" type="file" multiple @change=${picked}></label>`;
}
