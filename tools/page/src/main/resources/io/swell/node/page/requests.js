// Retries and refusals, the latest failed and the slowest requests of the last minutes, and the waits of all requests of the last hour.

import { fill, h, say } from "./dom.js";
import { clock, count, duration } from "./format.js";
import { ask } from "./live.js";

/** @typedef {import("./types.js").NotableRequest} NotableRequest */

/** Interval of requests to the nodes, while the page is visible. */
const PAUSE_MILLIS = 5000;

/** Requests shown at first; a button shows the others. */
const FEW = 3;

/** @type {Record<string, string>} by kind and reason */
const COUNTED = {
  "retries replica_lost": "retried: replica lost",
  "retries unreachable": "retried: node unreachable",
  "retries try_again": "retried: handler threw TryAgain",
  "stream.failures handler_failed": "streams that ended with an error",
  "stream.failures replica_lost": "streams whose replica was lost",
  "hedges slow": "hedged: no answer in the usual time",
  "refusals queue_full": "refused: queue full",
  "refusals memory": "refused: caller's memory full",
  "refusals priority": "refused: displaced by a higher priority",
  "refusals deadline": "refused: too little time left",
  "refusals retry_budget": "not retried: retry budget exhausted",
  "keys hit": "× a key was in the cache",
  "keys miss": "× a key had to be loaded",
  "outliers failing": "× a failing replica avoided",
  "outliers slow": "× a slow replica avoided",
};

/**
 * @param {string} name of the deployment
 * @param {(waits: import("./types.js").Waits[]) => void} heard receives the waits of requests, oldest first
 */
export function requests(name, heard) {
  const failed = list("Requests that failed lately");
  const slowest = list("Slowest requests of the last 5 min");
  const counts = h("ol");
  const counted = h("div", { hidden: true }, h("h2", {}, "In the last 5 min"), counts);
  const element = h("section", { class: "card requests", hidden: true, "aria-label": "Failed and slowest requests" }, counted, failed.element, slowest.element);

  async function look() {
    if (document.hidden) {
      return;
    }
    try {
      const found = await ask(`/deployments/${name}/requests`);
      fill(counts, ...found.counts.map(countRow));
      counted.hidden = found.counts.length === 0;
      failed.show(found.failed);
      slowest.show(found.slowest);
      heard(found.waits);
      element.hidden = found.counts.length + found.failed.length + found.slowest.length === 0;
    } catch {
      // The next request follows soon, and the page shows that the connection is lost.
    }
  }

  const timer = setInterval(look, PAUSE_MILLIS);
  void look();
  return { element, end: () => clearInterval(timer) };
}

/** @param {{kind: string, reason: string, count: number}} counted */
function countRow(counted) {
  const name = `${counted.kind} ${counted.reason}`;
  return h("li", {}, h("p", {}, h("strong", {}, count(counted.count)), ` ${COUNTED[name] ?? name}`));
}

/** @param {string} title */
function list(title) {
  const rows = h("ol");
  const more = h("button", {
    class: "more",
    onclick: () => {
      isLong = !isLong;
      draw();
    },
  });
  const element = h("div", { hidden: true }, h("h2", {}, title), rows, more);
  let isLong = false;
  /** @type {NotableRequest[]} */
  let all = [];

  function draw() {
    element.hidden = all.length === 0;
    more.hidden = all.length <= FEW;
    say(more, isLong ? "Show fewer" : `Show all ${all.length}`);
    fill(rows, ...(isLong ? all : all.slice(0, FEW)).map(row));
  }

  /** @param {NotableRequest[]} latest */
  function show(latest) {
    if (JSON.stringify(latest) !== JSON.stringify(all)) {
      all = latest;
      draw();
    }
  }

  return { element, show };
}

/** @param {NotableRequest} request */
function row({ id, at, tookSeconds, waitedSeconds, caller, method, traceId, error }) {
  return h(
    "li",
    {},
    h("time", { datetime: at }, clock(Date.parse(at) / 1000)),
    h("strong", {}, duration(tookSeconds)),
    h("p", {}, error ?? `${duration(waitedSeconds)} of it waiting`),
    h("small", {}, (method ? `${method}: ` : "") + (id ? `${id} from ${caller}` : `on ${caller}`) + (traceId ? `, trace ${traceId}` : "")),
  );
}
