/** Requests to the API, as whoever the session's cookie names. */
import { t } from "../text/messages";
import { jsonOf, parseJson } from "./json";

export const MERGE = "application/merge-patch+json";
export const STRATEGIC = "application/strategic-merge-patch+json";
export const MANAGER = "nakhoda-console";

/** What stands before the API's paths: at an application server's own port, the name of the application. */
export const ROOT = new URL("..", document.baseURI).pathname.replace(/\/$/, "");

export type Query = Record<string, string | number | boolean | undefined | readonly string[]>;

interface Status {
  message?: string;
  reason?: string;
  details?: { causes?: { field?: string; message?: string }[] };
}

/** A refusal by the API; with the code 0, that nobody has answered. */
export class Fault extends Error {
  constructor(
    readonly code: number,
    message: string,
    readonly causes: readonly { field?: string; message?: string }[] = [],
  ) {
    super(message);
  }

  /** Whether the same request may well succeed in a moment. */
  get passing(): boolean {
    return [0, 502, 503, 504].includes(this.code);
  }

  static of(thrown: unknown): Fault {
    return thrown instanceof Fault ? thrown : new Fault(-1, thrown instanceof Error ? thrown.message : String(thrown));
  }
}

/** Tells "silent" and "heard" of the master, and "refused" when the session has ended. */
export const connection = new EventTarget();

export function url(path: string, query: Query = {}): string {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    if (value === undefined || value === "" || value === false) continue;
    for (const one of typeof value === "object" ? value : [value]) parameters.append(name, String(one));
  }
  return parameters.size ? `${path}${path.includes("?") ? "&" : "?"}${parameters}` : path;
}

export async function request(path: string, init: RequestInit = {}): Promise<Response> {
  let response: Response;
  try {
    response = await fetch(ROOT + path, { ...init, headers: { "X-Nakhoda-Console": "1", ...init.headers } });
  } catch (thrown) {
    if (init.signal?.aborted) throw thrown;
    connection.dispatchEvent(new Event("silent"));
    throw new Fault(0, t("The master is not responding."));
  }
  connection.dispatchEvent(new Event(response.status === 401 ? "refused" : "heard"));
  if (response.ok) return response;
  const text = await response.text();
  const status: Status = response.headers.get("Content-Type")?.includes("json") ? JSON.parse(text) : { message: text };
  throw new Fault(response.status, status.message || response.statusText, status.details?.causes);
}

export async function get<T>(path: string, init: RequestInit = {}): Promise<T> {
  const response = await request(path, { ...init, headers: { Accept: "application/json", ...init.headers } });
  return parseJson((await response.text()) || "{}") as T;
}

/** Undefined if there is no such thing. */
export async function find<T>(path: string): Promise<T | undefined> {
  try {
    return await get<T>(path);
  } catch (thrown) {
    if (Fault.of(thrown).code === 404) return undefined;
    throw thrown;
  }
}

export function send<T>(method: string, path: string, body?: unknown, type = "application/json"): Promise<T> {
  return get<T>(method === "DELETE" ? path : url(path, { fieldManager: MANAGER }), {
    method,
    headers: { "Content-Type": type },
    body: body === undefined ? null : jsonOf(body),
  });
}

export function socket(path: string, protocol?: string): WebSocket {
  const opened = new WebSocket(location.origin.replace(/^http/, "ws") + ROOT + path, protocol);
  opened.binaryType = "arraybuffer";
  return opened;
}

/** Ends with the WebSocket, which the signal closes, and says whether that was ever open. */
export function untilClosed(stream: WebSocket, signal: AbortSignal): Promise<boolean> {
  const close = (): void => stream.close();
  let opened = false;
  signal.addEventListener("abort", close);
  stream.addEventListener("open", () => {
    opened = true;
  });
  return new Promise((resolve) =>
    stream.addEventListener("close", () => {
      signal.removeEventListener("abort", close);
      resolve(opened);
    }),
  );
}

export function pause(millis: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, millis));
}
