// One deployment: its load, its replicas, and the reasons of decisions.

import { ChartStack } from "./charts.js";
import { fill, h, keyed, say } from "./dom.js";
import { edges } from "./edges.js";
import { count, duration, moment, number, plural, unbroken } from "./format.js";
import { playedAt, targets, thinned, waitsAt, withinSlots, withoutZeros } from "./history.js";
import { knee } from "./knee.js";
import { orders } from "./orders.js";
import { requests } from "./requests.js";
import { responses } from "./response.js";
import { verdict } from "./verdict.js";
import { whatIf } from "./what-if.js";

/** @typedef {import("./types.js").Detail} Detail */
/** @typedef {import("./types.js").Column} Column */

/** Decisions shown at first: as many as a screen has room for. */
const FEW = 6;

/** Codes of decisions that an operator ordered. */
const BY_HAND = ["paused", "scaled_by_hand"];

/** Distances between the lines of a scale of seconds. */
const TIME_STEPS = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 60, 120, 300, 600];

const RANGES = { "5 min": 300, "15 min": 900, "1 hour": 3600 };

/**
 * @param {string} name
 * @returns {import("./app.js").View}
 */
export function deployment(name) {
  const state = h("i", { class: "dot", "data-state": "idle" });
  const health = h("span", { class: "health" });
  const actions = orders(name);
  /** @type {import("./types.js").Waits[]} */
  let waits = [];
  const notable = requests(name, (latestWaits) => {
    waits = latestWaits;
    draw();
  });
  const outcome = h("strong");
  const reason = h("span");
  const terms = h("span");
  const alarm = h("strong");
  const evidence = h("span");
  const lead = h("p", { class: "alarm", hidden: true }, alarm, evidence);
  const change = h("p", { class: "change" });
  const stack = new ChartStack("load");
  const comparison = verdict();
  const decisions = h("ol", { class: "decisions" });
  const more = h("button", {
    class: "more",
    onclick: () => {
      isLong = !isLong;
      list();
    },
  });
  let isLong = false;
  let listed = "";
  const places = h("ul", { class: "places" });
  const trouble = h("p", { class: "notice", hidden: true });
  const dead = h("p", { class: "notice", hidden: true });
  const bottleneck = h("p", { class: "notice bottleneck", hidden: true });
  const declare = h("p", { class: "change", hidden: true });
  const misfit = h("p", { class: "notice", hidden: true });
  const cures = h("div");
  const showCures = keyed(cures, (cure) => ({ element: h("p", { class: "notice cure" }, h("strong", {}, "Advice. "), sentence(unbroken(cure))) }));
  const missed = h("p", { class: "change", hidden: true });
  const sized = h("p", { class: "change", hidden: true });
  const throughput = knee();
  const callers = edges("Called by");
  const callees = edges("Calls");
  /** @type {import("./types.js").Played | null} */
  let played = null;
  const experiment = whatIf(name, (latestPlayed) => {
    played = latestPlayed;
    draw();
  });
  let span = 3600;
  /** @type {Detail | null} */
  let latest = null;
  /** @type {string | null} */
  let chosen = null;
  /** @type {ReturnType<typeof addCharts> | null} */
  let charts = null;

  const ranges = Object.entries(RANGES).map(([label, seconds]) =>
    h(
      "button",
      {
        "aria-pressed": seconds === span,
        onclick: () => {
          span = seconds;
          ranges.forEach((button) => button.setAttribute("aria-pressed", String(button.textContent === label)));
          draw();
        },
      },
      label,
    ),
  );

  const columns = h(
    "div",
    { class: "columns", hidden: true },
    h("div", { class: "main-column" }, h(
      "section",
      { class: "card", "aria-label": "Over time" },
      h("div", { class: "tools inside" }, h("div", { class: "filters", role: "group", "aria-label": "Time shown" }, ...ranges), stack.time),
      stack.element,
    ), experiment.element),
    h(
      "aside",
      {},
      callers.element,
      callees.element,
      throughput.element,
      h("section", { class: "card" }, h("h2", {}, "Decisions"), decisions, more),
      notable.element,
      h("section", { class: "card places-card" }, h("h2", {}, "Where it runs"), places),
    ),
  );
  const element = h(
    "div",
    { class: "deployment" },
    h(
      "div",
      { class: "title" },
      h("a", { href: "#/", class: "back", "aria-label": "All deployments" }, "←"),
      h("h1", {}, state, name),
      health,
      actions.element,
    ),
    lead,
    bottleneck,
    cures,
    h("p", { class: "verdict" }, outcome, reason, terms),
    missed,
    sized,
    change,
    misfit,
    trouble,
    dead,
    declare,
    comparison.element,
    columns,
  );

  function draw() {
    if (!latest?.status || latest.history.at.length === 0) {
      return;
    }
    const { settings, status } = latest;
    charts ??= addCharts(stack, Boolean(status.server), status.unit === "message");
    const { load, response, waiting, replicas, slotsEach, processors, rates } = charts;
    const since = latest.history.at[Math.max(0, latest.history.running.findIndex((value) => value !== null))];
    const length = Math.min(span, latest.history.until - since);
    const history = withinSlots(thinned(latest.history, length), status.server ? 0 : (settings?.slots ?? 0));
    const first = Math.max(0, history.running.findIndex((value) => value !== null));
    const at = [...history.at, history.until];
    /** @param {Column} column */
    const held = (column) => [...column, column[column.length - 1] ?? null];
    /** @param {...Column} columns */
    const sum = (...columns) =>
      held(columns[0].map((value, i) => (value === null ? null : columns.reduce((total, column) => total + (column[i] ?? 0), 0))));

    stack.show(Math.max(history.at[first], history.until - length), history.until);
    const { observed } = status;
    const sizing = status.performance?.sizing;
    const slots = history.running.map((value, i) => (value === null ? null : history.slots?.[i] || (settings?.slots ?? 0)));
    load.set(at, {
      capacity: {
        drawn: held(history.running.map((value, i) => (value === null ? null : value * (slots[i] ?? 0)))),
        now: observed.running * (sizing?.slots ?? slots.at(-1) ?? 0),
      },
      waiting: { drawn: sum(history.working, history.queued), values: held(history.queued), now: status.queued },
      running: { drawn: held(history.working), now: status.ongoing - status.queued },
    });
    /** @param {Column} values @param {Column} [drawn] */
    const series = (values, drawn = values) => ({ drawn, values, now: values.at(-1) });
    slotsEach.set(at, {
      slots: series(held(slots)),
      busy: series(held(history.working.map((value, i) => (value === null ? null : value / Math.max(1, history.running[i] ?? 0))))),
    });
    processors.set(at, {
      declared: series(held(history.running.map((value) => (value === null || status.server ? null : value * (settings?.cpu ?? 0))))),
      used: series(held(history.cpu ?? [])),
    });
    const measured = responses(history);
    response.set(at, {
      waiting: series(held(measured.waiting), sum(measured.working, measured.waiting)),
      working: series(held(measured.working)),
    });
    throughput.show(measured);
    const waited = at.map((time) => waitsAt(waits, time));
    waiting.element.hidden = waits.length === 0;
    waiting.set(at, {
      p99: series(waited.map((step) => step?.p99Seconds ?? null)),
      promised: series(at.map(() => settings?.promisedWait ?? null)),
      p50: series(waited.map((step) => step?.p50Seconds ?? null)),
    });
    const changes = status.server?.advises ? [] : status.decisions.filter(isChange);
    replicas.set(
      at,
      {
        draining: { drawn: sum(history.running, history.starting, history.draining), values: held(history.draining), now: observed.draining },
        starting: { drawn: sum(history.running, history.starting), values: held(history.starting), now: observed.starting },
        target: { drawn: status.server?.advises ? at.map(() => null) : held(targets(history, changes)), now: status.target },
        running: { drawn: held(history.running), now: observed.running },
        whatIf: { drawn: at.map((time) => playedAt(played, time)), now: played?.changed.replicas.at(-1) },
      },
      changes.map((decision) => ({ at: Date.parse(decision.at) / 1000, value: decision.after })),
    );
    /** @param {Column} column */
    const faults = (column) => series(held(column), held(withoutZeros(column)));
    rates.set(at, {
      all: series(held(history.arrivals)),
      late: faults(history.late),
      failed: faults(history.failures),
      rejected: faults(history.rejections),
    });
  }

  /** @param {string | null} at */
  function choose(at) {
    chosen = chosen === at ? null : at;
    stack.mark(chosen === null ? null : Date.parse(chosen) / 1000);
    list();
  }

  function list() {
    const status = latest?.status;
    if (!status) {
      return;
    }
    const latestFirst = [...status.decisions].reverse();
    const short = latestFirst.filter((decision) => isChange(decision) || decision.explanation.headline.includes("→") || BY_HAND.includes(decision.explanation.code)).slice(0, FEW);
    more.hidden = latestFirst.length === short.length;
    say(more, isLong ? "Show changes only" : `Show all ${latestFirst.length}, with those that changed nothing`);
    const drawn = JSON.stringify([status.decisions, isLong, chosen]);
    if (drawn === listed) {
      return; // keeps the buttons, since the user may be about to press one
    }
    listed = drawn;
    const listing = isLong ? latestFirst : short;
    fill(
      decisions,
      listing.length === 0 && h("li", { class: "nothing" }, "No change yet."),
      ...listing.map((decision) =>
        h(
          "li",
          {},
          h(
            "button",
            { "aria-pressed": decision.at === chosen, onclick: () => choose(decision.at) },
            h("time", { datetime: decision.at }, moment(decision.at)),
            h("strong", {}, status.server?.advises ? decision.explanation.headline : headline(decision.before, decision.after)),
            h("span", {}, unbroken(decision.at === chosen ? decision.explanation.cause : decision.explanation.summary || decision.explanation.cause)),
            decision.at === chosen && h("dl", {}, ...numbers(decision).flatMap(([term, value]) => [h("dt", {}, term), h("dd", {}, value)])),
          ),
        ),
      ),
    );
  }

  /**
   * Load and replicas at the time of a decision.
   *
   * @param {import("./types.js").Decision} decision
   * @returns {[string, string][]}
   */
  function numbers(decision) {
    const history = latest?.history;
    const i = (history?.at.filter((at) => at <= Date.parse(decision.at) / 1000).length ?? 0) - 1;
    /** @type {[string, string][]} */
    const found = decision.desired === null ? [] : [["The policy wanted", number(decision.desired) + (latest?.status?.server ? " nodes" : " replicas")]];
    if (history && i >= 0 && history.working[i] !== null) {
      found.push(
        ["Requests running", number(history.working[i] ?? 0)],
        ["Requests waiting", number(history.queued[i] ?? 0)],
        [latest?.status?.server ? "Nodes running" : "Replicas running", number(history.running[i] ?? 0)],
      );
    }
    return found;
  }

  /** @param {Detail} detail */
  function show(detail) {
    const status = detail.status;
    if (detail.header.away) {
      return; // keeps the shown data; the head of the page shows that it is old
    }
    latest = detail;
    lead.hidden = !status?.detail || status.health === "healthy";
    trouble.hidden = !lead.hidden || status?.detail === "";
    dead.hidden = !status?.deadJobs;
    bottleneck.hidden = !status?.performance?.diagnosis;
    declare.hidden = !status?.performance?.cpuAdvice;
    const sizing = status?.performance?.sizing;
    const advice = status?.remedies?.cures.map((cure) => cure.sentence) ?? [];
    showCures(advice);
    misfit.hidden = !sizing?.advice || advice.includes(sizing.advice);
    sized.hidden = !sizing?.reason || !misfit.hidden;
    missed.hidden = !status?.unmeasured && (!status?.lateness?.cause || status.detail.includes(status.lateness.sentence));
    columns.hidden = status === null;
    comparison.show(status?.server ?? null);
    if (!status) {
      say(trouble, `No deployment is named ${name}.`);
      return;
    }
    const [gravest, ...further] = status.detail.split("; ");
    say(alarm, sentence(unbroken(gravest)));
    say(evidence, further.length === 0 ? "" : sentence(unbroken(further.join("; "))));
    say(trouble, status.detail);
    say(dead, `${plural(status.deadJobs, "dead job")}. The queue keeps each with its error until you run it again or delete it.`);
    fill(bottleneck, h("strong", {}, "Bottleneck. "), sentence(status.performance?.diagnosis ?? ""));
    say(declare, sentence(status.performance?.cpuAdvice ?? ""));
    say(misfit, sentence(sizing?.advice ?? "").slice(0, -1)); // it ends with the line to paste
    say(missed, status.unmeasured ? `Waits are not measured: ${status.unmeasured}.` : `In the last 20 s, ${status.lateness?.sentence}.`);
    say(sized, sentence(sizing?.reason ?? ""));
    state.dataset.state = detail.state ?? "idle";
    const warming = status.observed.warming > 0 ? `, ${count(status.observed.warming)} warming up` : "";
    const running = status.server ? plural(status.observed.running, "node") : `${count(status.observed.running)} of ${plural(status.target, noun(status))}`;
    const oldest = status.oldestJobSeconds ? ` · oldest job ${duration(status.oldestJobSeconds)}` : "";
    say(health, `${running}${warming}${oldest} · ${status.fixed ? "a fixed number" : "policy " + status.policy}${status.server?.advises ? " · Swell only advises" : ""}`);
    say(outcome, size(status));
    const [result, sum] = status.explanation.cause.split("; sum: ");
    say(reason, sentence(unbroken(result)));
    say(terms, sum ? sentence(unbroken(sum)) : "");
    change.hidden = !status.applied;
    say(change, status.applied ? applied(status.applied) : "");
    document.title = name + " · Swell";
    actions.show(status);
    callers.show(status.chain?.callers ?? []);
    callees.show(status.chain?.callees ?? []);
    experiment.show(status.server?.advises ? null : detail.settings);
    list();
    fill(places, status.hosts.length === 0 && h("li", {}, "No replica runs."), ...status.hosts.map((host) => h("li", {}, host)));
    draw();
  }

  return {
    element,
    url: "/page/deployment?name=" + encodeURIComponent(name),
    show,
    end() {
      stack.end();
      comparison.end();
      notable.end();
    },
  };
}

/**
 * @param {ChartStack} stack
 * @param {boolean} isServer
 * @param {boolean} hasActors
 */
function addCharts(stack, isServer, hasActors) {
  const load = stack.add(
    hasActors ? "Ongoing messages" : "Ongoing requests",
    190,
    {
      capacity: { label: isServer ? "nodes can take" : hasActors ? "actors can take" : "replicas can take", color: "--capacity", fill: "--capacity", path: "none" },
      waiting: { label: "waiting", color: "--queue", path: "line", fill: "--queue", downTo: "running" },
      running: { label: "running", color: "--load", path: "line", fill: "--load-fill" },
    },
    { keys: ["running", "waiting", "capacity"] },
  );
  const response = stack.add(
    "Response time, mean",
    90,
    {
      waiting: { label: "waiting", color: "--queue", path: "line", fill: "--queue", downTo: "working" },
      working: { label: isServer ? "working" : hasActors ? "at an actor" : "at a replica", color: "--load", path: "line", fill: "--load-fill" },
    },
    { format: duration, steps: TIME_STEPS, keys: ["working", "waiting"] },
  );
  const waiting = stack.add(
    isServer ? "Wait for a thread, connection or CPU" : hasActors ? "Wait for an actor" : "Wait for a replica, connection or CPU",
    90,
    {
      p99: { label: "99 % within", color: "--queue", fill: "--bad-fill", downTo: "promised" },
      promised: { label: "goal", color: "--text", dash: [5, 4], rare: true },
      p50: { label: "half within", color: "--load" },
    },
    {
      format: duration,
      steps: TIME_STEPS,
      keys: ["p50", "p99", "promised"],
    },
  );
  const replicas = stack.add(
    isServer ? "Nodes" : hasActors ? "Actors" : "Replicas",
    130,
    {
      draining: { label: "draining", color: "--ghost", fill: "--ghost-fill", downTo: "starting" },
      starting: { label: "starting", color: "--queue", fill: "--queue-fill", downTo: "running" },
      target: { label: "target", color: "--text", dash: [5, 4], rare: true },
      running: { label: "running", color: "--good", fill: "--good-fill" },
      whatIf: { label: "what if", color: "--what-if", rare: true },
    },
    {
      steps: [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 50_000],
      keys: ["running", "target", "starting", "draining", "whatIf"],
    },
  );
  const slotsEach = stack.add(isServer ? "Running requests of a node" : hasActors ? "Messages at an actor" : "Slots of a replica", 70, {
    slots: { label: isServer ? "full at" : "slots", color: "--text", dash: [5, 4] },
    busy: { label: isServer ? "running" : "busy", color: "--load", path: "line", fill: "--load-fill" },
  });
  const processors = stack.add("CPU", 70, {
    declared: { label: "declared", color: "--text", dash: [5, 4], rare: true },
    used: { label: "used", color: "--load", path: "line", fill: "--load-fill" },
  });
  const rates = stack.add(hasActors ? "Messages per second" : "Requests per second", 90, {
    all: { label: "all", color: "--load", path: "line" },
    late: { label: "late", color: "--queue", path: "line" },
    failed: { label: "failed", color: "--bad", path: "line" },
    rejected: { label: "rejected", color: "--ghost", path: "line" },
  });
  return { load, response, waiting, replicas, slotsEach, processors, rates };
}

/** @param {import("./types.js").Status} status */
function noun({ server, unit }) {
  return server ? "node" : unit === "message" ? "actor" : "replica";
}

/** @param {import("./types.js").Status} status */
function size(status) {
  const { server, observed, target } = status;
  if (server?.advises) {
    return `${plural(server.nodes, "node runs", "nodes run")}; Swell would run ${count(server.wanted)}. `;
  }
  const wanted = plural(target, noun(status));
  const differs = server ? observed.running !== target : observed.running < target;
  return differs ? `Should have ${wanted}, has ${count(observed.running)}. ` : `Holds ${wanted}. `;
}

/** @param {import("./types.js").Decision} decision */
function isChange(decision) {
  return decision.before !== decision.after;
}

/** @param {number} before @param {number} after */
function headline(before, after) {
  return before === after ? `holds ${count(after)}` : `${count(before)} → ${count(after)}`;
}

/** @param {import("./types.js").Applied} latest */
function applied({ at, trial, why }) {
  switch (trial) {
    case "runs":
      return `Since ${moment(at)} some calls try a new configuration: ${why}.`;
    case "failed":
      return `The configuration applied at ${moment(at)} was taken back: ${why}.`;
    default:
      return `Configuration applied at ${moment(at)}.`;
  }
}

/** @param {string} text */
function sentence(text) {
  return text.charAt(0).toUpperCase() + text.slice(1) + ".";
}
