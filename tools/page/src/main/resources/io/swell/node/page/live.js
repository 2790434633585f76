// Server-sent events, while the page is visible.

/** Time without a message after which the data is marked as old. With thousands of deployments there is one every 5 s. */
const OLD_MILLIS = 8000;

/** The key in local storage, as in login.html. */
const TOKEN = "swell-token";

/**
 * Calls back with each message, and not at all while the tab is hidden. Reconnects by itself.
 *
 * @param {string} url
 * @param {(message: any) => void} heard
 * @param {(state: "live" | "old" | "lost", seconds: number, why: string) => void} changed state of the connection, age of the last message, and why
 *   the node refuses to send more
 * @returns {() => void} ends it
 */
export function listen(url, heard, changed) {
  /** @type {EventSource | null} */
  let source = null;
  let lastMillis = Date.now();
  let isLost = false;
  let why = "";
  let hasEnded = false;

  function tell() {
    const age = Date.now() - lastMillis;
    changed(isLost ? "lost" : age > OLD_MILLIS ? "old" : "live", Math.round(age / 1000), why);
  }

  function open() {
    if (source || document.hidden || hasEnded) {
      return;
    }
    source = new EventSource(url);
    source.onmessage = (event) => {
      lastMillis = Date.now();
      isLost = false;
      why = "";
      heard(JSON.parse(event.data));
      tell();
    };
    source.addEventListener("refused", (event) => {
      isLost = true;
      why = event.data;
      close();
      tell();
      setTimeout(open, 5000);
    });
    source.onerror = () => {
      isLost = true;
      tell();
      if (source?.readyState === EventSource.CLOSED) {
        close();
        void signInIfNeeded();
        setTimeout(open, 2000);
      }
    };
  }

  function close() {
    source?.close();
    source = null;
  }

  function seen() {
    if (document.hidden) {
      close();
    } else {
      open();
    }
  }

  document.addEventListener("visibilitychange", seen);
  const timer = setInterval(tell, 1000);
  open();
  return () => {
    document.removeEventListener("visibilitychange", seen);
    clearInterval(timer);
    hasEnded = true;
    close();
  };
}

/** Reloads the page to sign in if even reading needs a new token: browsers do not tell why a stream was refused. */
async function signInIfNeeded() {
  const response = await fetch("/page/icon.svg").catch(() => null);
  if (response?.status === 401) {
    location.reload();
  }
}

/**
 * Asks once.
 *
 * @param {string} url
 * @param {object} [order] sent as the body of a POST
 * @returns {Promise<any>} fails with the sentence the node answered
 */
export async function ask(url, order) {
  return order ? post(url, JSON.stringify(order)) : read(await fetch(url));
}

/**
 * Gives an operator's command.
 *
 * @param {string} url
 * @param {object} details
 * @returns {Promise<void>} also fails with the warning of a command that is in force but not saved
 */
export async function command(url, details) {
  const { warning } = await ask(url, details);
  if (warning) {
    throw new Error(warning);
  }
}

/** @typedef {(key: string, value: unknown) => unknown} Reviver */

/**
 * Sends a text.
 *
 * @param {string} url
 * @param {string} body
 * @param {{ signal?: AbortSignal, reviver?: Reviver }} options as for `fetch` and `JSON.parse`
 * @returns {Promise<any>} fails with the sentence the node answered
 */
export async function post(url, body, { signal, reviver } = {}) {
  return read(await fetch(url, { method: "POST", headers: identity(), body, signal }), reviver);
}

/**
 * The headers of a POST. Other sites cannot set `X-Swell-Page`, so it identifies the page behind a proxy that changes Host. The token is
 * a node's own, which the sign-in page has stored.
 *
 * @returns {Record<string, string>}
 */
function identity() {
  const token = localStorage.getItem(TOKEN);
  return { "X-Swell-Page": "1", ...(token ? { Authorization: `Bearer ${token}` } : {}) };
}

/**
 * Posts a call, and yields the lines of its answer as they arrive: the response, or the elements of a stream.
 *
 * @param {string} url
 * @param {string} body
 * @param {{ signal: AbortSignal, reviver: Reviver }} options
 */
export async function* postCall(url, body, { signal, reviver }) {
  const headers = { ...identity(), Accept: "application/x-ndjson" };
  const response = await fetch(url, { method: "POST", headers, body, signal });
  if (!response.body || !response.headers.get("Content-Type")?.includes("ndjson")) {
    yield await read(response, reviver);
    return;
  }
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    const lines = (rest + piece.value).split("\n");
    rest = lines.pop() ?? "";
    for (const answer of lines.map((line) => JSON.parse(line, reviver))) {
      if (answer.error) {
        throw new Error(answer.error);
      }
      if (answer.end) {
        return;
      }
      yield answer;
      if ("response" in answer) {
        return;
      }
    }
  }
  throw new Error("The answer broke off.");
}

/**
 * @param {Response} response
 * @param {Reviver} [reviver]
 */
async function read(response, reviver) {
  if (response.status === 401) {
    localStorage.removeItem(TOKEN);
    await signInIfNeeded();
    throw new Error("Sign in first: run swell page, and open the link that it prints.");
  }
  if (!response.headers.get("Content-Type")?.includes("json")) {
    throw new Error(`Status ${response.status} without an answer of the node; a proxy may have sent it.`);
  }
  const answer = JSON.parse(await response.text(), reviver);
  if (!response.ok || answer.error) {
    throw new Error(answer.error);
  }
  return answer;
}
