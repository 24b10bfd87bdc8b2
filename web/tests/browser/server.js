// Mock server: replaces `fetch`, `WebSocket` and `EventSource` with versions that tests control.

/** @typedef {{method: string, path: string, body: any, key: string | undefined}} Call */

/** @type {Call[]} */
export const calls = [];

/**
 * A response: an object is sent as JSON, a text as a page; null breaks the connection.
 * @typedef {{status?: number, body?: object | string, retryAfter?: number} | null} ApiResponse
 */

/** @type {(call: Call) => ApiResponse | Promise<ApiResponse>} */
let responder = () => ({ status: 404 });

/** Sets the responses from now on. @param {typeof responder} how */
export function respondWith(how) {
  responder = how;
  calls.length = 0;
}

window.fetch = async (url, { method = "GET", headers, body } = {}) => {
  const given = /** @type {Record<string, string>} */ (headers ?? {});
  const call = { method, path: String(url).replace("/api/v1", ""), body: body ? JSON.parse(String(body)) : null, key: given["Idempotency-Key"] };
  calls.push(call);
  const found = await responder(call);
  if (!found) throw new TypeError("no connection");
  const isPage = typeof found.body === "string";
  const text = isPage ? /** @type {string} */ (found.body) : found.body ? JSON.stringify(found.body) : null;
  const type = isPage ? "text/html" : "application/json";
  const answered = new Headers({ "Content-Type": type, Date: new Date(0).toUTCString() });
  if (found.retryAfter) answered.set("Retry-After", String(found.retryAfter));
  return new Response(text, { status: found.status ?? 200, headers: answered });
};

/**
 * Runs `body` with `Math.random` fixed at `random`, and returns the timeouts that it schedules, in seconds.
 * @param {number} random
 * @param {() => unknown} body
 */
export async function captureDelays(random, body) {
  const [rng, timer] = [Math.random, window.setTimeout];
  /** @type {number[]} */
  const pauses = [];
  Math.random = () => random;
  window.setTimeout = /** @type {any} */ ((/** @type {() => void} */ then, /** @type {number} */ after) => {
    pauses.push(after / 1000);
    return timer(then, after);
  });
  try {
    await body();
  } finally {
    [Math.random, window.setTimeout] = [rng, timer];
  }
  return pauses;
}

/** A mock `WebSocket`. */
export class MockWebSocket {
  /** @type {MockWebSocket[]} */
  static all = [];
  /** @type {(() => void) | null} */
  onopen = null;
  /** @type {((event: {data: string}) => void) | null} */
  onmessage = null;
  /** @type {((event: {code: number, reason: string}) => void) | null} */
  onclose = null;
  isClosed = false;

  /** @param {URL} url */
  constructor(url) {
    this.url = new URL(url);
    MockWebSocket.all.push(this);
  }

  /** @param {object} message */
  emit(message) {
    this.onopen?.();
    this.onmessage?.({ data: JSON.stringify(message) });
  }

  /** @param {number} code @param {string} [reason] */
  drop(code, reason = "") {
    this.onclose?.({ code, reason });
  }

  close() {
    this.isClosed = true;
  }
}

window.WebSocket = /** @type {any} */ (MockWebSocket);

/** A mock `EventSource`. */
export class MockEventSource extends EventTarget {
  static CLOSED = 2;
  static OPEN = 1;
  /** @type {MockEventSource[]} */
  static all = [];
  readyState = MockEventSource.OPEN;
  onopen = null;
  /** @type {(() => void) | null} */
  onerror = null;

  /** @param {string} url */
  constructor(url) {
    super();
    this.url = url;
    MockEventSource.all.push(this);
  }

  /** @param {object} status */
  emit(status) {
    this.dispatchEvent(new MessageEvent("status", { data: JSON.stringify(status) }));
  }

  close() {
    this.readyState = MockEventSource.CLOSED;
  }
}

window.EventSource = /** @type {any} */ (MockEventSource);
