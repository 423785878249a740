/** A command in a container, by Kubernetes' channel protocol: the first byte of each message names a stream. */
import { t } from "../text/messages";
import { Fault, pause, socket, url } from "./http";
import { podPath } from "./pods";
import type { Thing } from "./types";

const STDIN = 0;
const STDERR = 2;
const OUTCOME = 3;
const RESIZE = 4;
const PIECE = 32 * 1024;
const MOST_WAITING = 1024 * 1024;

export interface Command {
  pod: Thing;
  container: string;
  command: string[];
  stdin?: boolean;
  tty?: boolean;
}

export class Execution {
  /** Resolves when the command has succeeded; is rejected with what it has complained of, or with the loss of the connection. */
  readonly ended: Promise<void>;
  readonly opened: Promise<unknown>;
  private readonly stream: WebSocket;

  constructor({ pod, container, command, stdin, tty }: Command, output: (bytes: Uint8Array<ArrayBuffer>) => void) {
    const query = { container, command, stdin, tty, stdout: true, stderr: !tty };
    this.stream = socket(url(podPath(pod, "exec"), query), "v4.channel.k8s.io");
    this.opened = new Promise((resolve) => this.stream.addEventListener("open", resolve));
    let complaint = "";
    let outcome = "";
    this.stream.onmessage = ({ data }: MessageEvent<ArrayBuffer>) => {
      const bytes = new Uint8Array(data);
      if (bytes[0] === STDERR) complaint += new TextDecoder().decode(bytes.subarray(1));
      else if (bytes[0] === OUTCOME) outcome += new TextDecoder().decode(bytes.subarray(1));
      else if (bytes.length > 1) output(bytes.subarray(1));
    };
    this.ended = new Promise((resolve, reject) => {
      this.stream.onclose = () => {
        const { status, message }: { status?: string; message?: string } = JSON.parse(outcome || "{}");
        if (status === "Success") resolve();
        else
          reject(
            new Fault(-1, complaint.trim() || message || t("The connection to the container was refused or lost.")),
          );
      };
    });
  }

  write(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length; at += PIECE) this.put(STDIN, bytes.subarray(at, at + PIECE));
  }

  /** No faster than the container takes it. */
  async pour(file: Blob): Promise<void> {
    await this.opened;
    for (let at = 0; at < file.size && this.stream.readyState === WebSocket.OPEN; at += MOST_WAITING) {
      this.write(new Uint8Array(await file.slice(at, at + MOST_WAITING).arrayBuffer()));
      while (this.stream.bufferedAmount > MOST_WAITING && this.stream.readyState === WebSocket.OPEN) await pause(20);
    }
  }

  resize(columns: number, rows: number): void {
    this.put(RESIZE, new TextEncoder().encode(JSON.stringify({ Width: columns, Height: rows })));
  }

  close(): void {
    this.stream.close();
  }

  private put(channel: number, bytes: Uint8Array): void {
    if (this.stream.readyState !== WebSocket.OPEN) return;
    const message = new Uint8Array(bytes.length + 1);
    message[0] = channel;
    message.set(bytes, 1);
    this.stream.send(message);
  }
}

/** All that the command writes. */
export async function outputOf(command: Command, input?: Blob): Promise<Blob> {
  const pieces: BlobPart[] = [];
  const execution = new Execution({ ...command, stdin: Boolean(input?.size) }, (bytes) => pieces.push(bytes));
  if (input) void execution.pour(input);
  await execution.ended;
  return new Blob(pieces);
}
