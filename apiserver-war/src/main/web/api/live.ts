/** An answer of the API that stays current for as long as its element is on the page. */
import type { ReactiveController, ReactiveControllerHost } from "lit";
import { Fault, get, pause, type Query, socket, untilClosed, url } from "./http";
import { parseJson } from "./json";

export interface Source<T> {
  /** Another key is another question. */
  key: string;
  read: (signal: AbortSignal) => Promise<T>;
  /** A WebSocket whose messages are newer answers. */
  answers?: string;
  /** A WebSocket whose messages say that it is time to read again. */
  signals?: string;
  /** How long to wait before it is read again, where no WebSocket is open. */
  every?: number;
}

const AFTER_CLOSE_MILLIS = 1000;
const AFTER_REFUSAL_MILLIS = 5000;
const GATHER_MILLIS = 200;

export function view<T>(name: string, query: Query): Source<T> {
  const path = url(`/nakhoda/views/${name}`, query);
  return { ...polled<T>(path, AFTER_CLOSE_MILLIS), answers: url(path, { watch: true }) };
}

export function polled<T>(path: string, every: number): Source<T> {
  return { key: path, read: (signal) => get<T>(path, { signal }), every };
}

/** @param list the list whose changes concern it */
export function watched<T>(path: string, list = path): Source<T> {
  return { ...polled<T>(path, AFTER_CLOSE_MILLIS), signals: url(list, { watch: true }) };
}

/** Asked until it is answered, and no more. */
export function once<T>(key: string, read: (signal: AbortSignal) => Promise<T>): Source<T> {
  return { key, read };
}

export class Live<T> implements ReactiveController {
  /** The last answer. It stays while no master answers, and until another question has its own. */
  value: T | undefined;
  fault: Fault | undefined;

  private key: string | undefined;
  private running = new AbortController();

  constructor(
    private readonly host: ReactiveControllerHost & HTMLElement,
    private readonly source: () => Source<T> | undefined,
  ) {
    host.addController(this);
  }

  hostUpdate(): void {
    const source = this.host.isConnected ? this.source() : undefined;
    if (source?.key === this.key) return;
    this.hostDisconnected();
    this.key = source?.key;
    if (source) void this.follow(source, this.running.signal);
  }

  hostDisconnected(): void {
    this.running.abort();
    this.running = new AbortController();
    this.key = undefined;
  }

  refresh(): void {
    this.hostDisconnected();
    this.host.requestUpdate();
  }

  private async follow(source: Source<T>, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.read(source, signal);
      if (!source.every && !this.fault?.passing) return;
      const awaitsCreation = source.signals && this.fault?.code === 404;
      const heard = (!this.fault || awaitsCreation) && !signal.aborted && (await this.listen(source, signal));
      const refused = this.fault ? !this.fault.passing : !heard && (source.answers ?? source.signals);
      await pause(refused ? AFTER_REFUSAL_MILLIS : this.fault ? AFTER_CLOSE_MILLIS : (source.every ?? 0));
    }
  }

  private async read(source: Source<T>, signal: AbortSignal): Promise<void> {
    try {
      const value = await source.read(signal);
      if (!signal.aborted) this.show(value, undefined);
    } catch (thrown) {
      const fault = Fault.of(thrown);
      if (!signal.aborted) this.show(fault.passing ? this.value : undefined, fault);
    }
  }

  /** Ends with the WebSocket, and says whether that was ever open. */
  private listen(source: Source<T>, signal: AbortSignal): Promise<boolean> {
    const path = source.answers ?? source.signals;
    if (!path) return Promise.resolve(false);
    const stream = socket(path);
    let due = false;
    let reading = Promise.resolve();
    stream.onmessage = ({ data }: MessageEvent<string>) => {
      if (source.answers) {
        const answer = parseJson(data) as T & { kind?: string };
        if (answer.kind !== "Status") this.show(answer, undefined);
      } else if (!due) {
        due = true;
        reading = reading.then(async () => {
          await pause(GATHER_MILLIS);
          due = false;
          await this.read(source, signal);
        });
      }
    };
    return untilClosed(stream, signal);
  }

  private show(value: T | undefined, fault: Fault | undefined): void {
    this.value = value;
    this.fault = fault;
    this.host.requestUpdate();
  }
}
