/** The logs of many containers as one list in the order of time. */
import { Fault, request, socket, untilClosed, url } from "../api/http";
import { containersOf, podPath } from "../api/pods";
import type { ContainerStatus, Thing } from "../api/types";

/** Older lines are let go. */
export const MOST_LINES = 200_000;
export const MOST_STREAMS = 50;

const AGAIN_MILLIS = 2000;
// biome-ignore lint/suspicious/noControlCharactersInRegex: terminals' colours begin with the escape character
const COLOURS = /\u001b\[[0-9;?]*[A-Za-z]/g;

export interface Origin {
  pod: string;
  container: string;
  /** The pod's number, for its colour. */
  shade: number;
}

export interface Line {
  /** With nine digits of a second, so that texts compare as times do. */
  time: string;
  text: string;
  origin: Origin;
}

export interface Wish {
  container: string;
  previous: boolean;
  /** Parameters of the API: tailLines or sinceSeconds. */
  since: Record<string, string>;
}

interface Stream {
  origin: Origin;
  run?: string | undefined;
  last: string;
  open: boolean;
  notBefore: number;
}

export class Reader {
  lines: Line[] = [];
  /** Why a container's log is missing, by its name. */
  readonly faults = new Map<string, string>();
  /** How many containers are not read, for there are too many. */
  passedOver = 0;

  private readonly streams = new Map<string, Stream>();
  private readonly shades = new Map<string, number>();
  private readonly closed = new AbortController();
  private arrived: Line[] = [];

  constructor(private readonly wish: Wish) {}

  /** Opens what is not open: new pods' containers, restarted ones, and those whose connection was lost. */
  follow(pods: Thing[]): void {
    const { container, previous } = this.wish;
    const wanted = pods.flatMap((pod) =>
      containersOf(pod).flatMap(({ status }) => {
        const written = previous
          ? status?.lastState?.terminated
          : (status?.state?.running ?? status?.state?.terminated ?? status?.lastState?.terminated);
        return status && written && (!container || status.name === container) ? [{ pod, status }] : [];
      }),
    );
    this.passedOver = Math.max(0, wanted.length - MOST_STREAMS);
    for (const { pod, status } of wanted.slice(0, MOST_STREAMS)) {
      const stream = this.streamOf(pod, status.name);
      const unread =
        stream.run === undefined || (!previous && (stream.run !== runOf(status) || Boolean(status.state?.running)));
      if (unread && !stream.open && Date.now() >= stream.notBefore) void this.read(pod, status, stream);
    }
  }

  /** Takes in what has arrived, and says whether there was something. */
  settle(): boolean {
    if (!this.arrived.length) return false;
    const earliest = this.arrived.toSorted(byTime)[0]?.time ?? "";
    const kept = this.lines.findLastIndex((line) => line.time <= earliest) + 1;
    const tail = this.lines.slice(kept).concat(this.arrived).sort(byTime);
    this.lines = this.lines.slice(0, kept).concat(tail).slice(-MOST_LINES);
    this.arrived = [];
    return true;
  }

  close(): void {
    this.closed.abort();
  }

  private streamOf({ metadata: { name, uid } }: Thing, container: string): Stream {
    const shade = this.shades.get(name) ?? this.shades.size;
    const stream = this.streams.get(`${uid} ${container}`) ?? {
      origin: { pod: name, container, shade },
      last: "",
      open: false,
      notBefore: 0,
    };
    this.shades.set(name, shade);
    this.streams.set(`${uid} ${container}`, stream);
    return stream;
  }

  private async read(pod: Thing, status: ContainerStatus, stream: Stream): Promise<void> {
    const { previous, since } = this.wish;
    const following = !previous && Boolean(status.state?.running);
    const from = stream.last ? { sinceTime: `${stream.last.slice(0, 19)}Z` } : since;
    const path = url(podPath(pod, "log"), { container: status.name, timestamps: true, previous, ...from });
    const name = `${pod.metadata.name}/${status.name}`;
    const take = this.taker(stream);
    stream.open = true;
    try {
      // a WebSocket does not tell why it was refused
      if (!following || !(await this.listen(url(path, { follow: true }), take, () => this.faults.delete(name)))) {
        take(await (await request(path, { signal: this.closed.signal })).arrayBuffer());
      }
      take(undefined);
      stream.run = runOf(status);
      this.faults.delete(name);
    } catch (thrown) {
      this.faults.set(name, Fault.of(thrown).message);
    }
    stream.open = false;
    stream.notBefore = Date.now() + AGAIN_MILLIS;
  }

  private listen(path: string, take: (bytes: ArrayBuffer) => void, begun: () => void): Promise<boolean> {
    const stream = socket(path, "binary.k8s.io");
    stream.onopen = begun;
    stream.onmessage = ({ data }: MessageEvent<ArrayBuffer>) => take(data);
    return untilClosed(stream, this.closed.signal);
  }

  /** Cuts bytes into lines; undefined is the end. What an earlier connection has brought is left out. */
  private taker(stream: Stream): (bytes: ArrayBuffer | undefined) => void {
    const decoder = new TextDecoder();
    const known = stream.last;
    let rest = "";
    return (bytes) => {
      const texts = (rest + decoder.decode(bytes, { stream: Boolean(bytes) })).split("\n");
      rest = bytes ? (texts.pop() ?? "") : "";
      for (const whole of texts.filter(Boolean)) {
        const stamp = /^(\d{4}-[\d-]+T[\d:]+)\.?(\d*)Z ?/.exec(whole);
        const time = stamp ? `${stamp[1]}.${stamp[2]?.padEnd(9, "0")}Z` : stream.last;
        if (known && time <= known) continue;
        if (time > stream.last) stream.last = time;
        this.arrived.push({ time, text: whole.slice(stamp?.[0].length).replace(COLOURS, ""), origin: stream.origin });
      }
      // a tab in the background is not asked to draw
      if (this.arrived.length > MOST_LINES) this.settle();
    };
  }
}

function runOf(status: ContainerStatus): string {
  return `${status.restartCount} ${Boolean(status.state?.running)}`;
}

function byTime(a: Line, b: Line): number {
  return a.time < b.time ? -1 : Number(a.time > b.time);
}
