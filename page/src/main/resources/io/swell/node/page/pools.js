// A node pool: its size over time, what it has cost, and why each node stays.

import { h, svg } from "./dom.js";
import { clock, count, duration, moment, percent, plural } from "./format.js";

/** @typedef {import("./types.js").Pool} Pool */
/** @typedef {import("./types.js").Usage} Usage */

const MOST_DEPLOYMENTS = 6;

/**
 * @param {Pool} pool
 * @param {number} at milliseconds since 1970
 */
export function poolCard(pool, at) {
  const facts = [
    plural(pool.count, "node") + (pool.wanted === pool.count ? "" : `, needs ${count(pool.wanted)}`),
    `${count(pool.minNodes)} to ${count(pool.maxNodes)} from ${pool.provider}`,
    `a node starts in ${duration(pool.startMillis / 1000)}`,
    pool.managedBy && `sized by ${pool.managedBy}`,
  ];
  return h(
    "section",
    { class: "card pool", "aria-label": "Pool " + pool.name },
    h("h2", {}, "Pool " + pool.name, h("span", { class: "soft" }, facts.filter(Boolean).join(" · "))),
    h("p", { class: "saving" }, saving(pool.usage)),
    chart(pool, at),
    bill(pool.usage),
    pool.nodes.length > 0 && reasons(pool.nodes),
  );
}

/** @param {number} value @param {number} digits */
function fixed(value, digits) {
  return value.toLocaleString("en", { minimumFractionDigits: digits, maximumFractionDigits: digits });
}

/** @param {number} value in the first minutes, less than a cent */
function price(value) {
  return fixed(value, value > 0 && value < 0.1 ? 4 : 2);
}

/**
 * The cost in a sentence.
 *
 * @param {Usage} usage
 */
export function saving(usage) {
  const { paid, fixedFleet, seconds, pricePerHour } = usage;
  const hours = fixed(paid.nodeSeconds / 3600, paid.nodeSeconds < 3600 ? 2 : 1);
  const cost = `${hours} node-hours${pricePerHour > 0 ? " for " + price(paid.price) : ""} in ${duration(seconds)}`;
  if (fixedFleet.nodeSeconds === 0) {
    return cost + ".";
  }
  const saved = Math.round(100 * (1 - paid.nodeSeconds / fixedFleet.nodeSeconds));
  const compared = saved === 0 ? "as much as" : `${Math.abs(saved)} % ${saved > 0 ? "less" : "more"} than`;
  return `${cost}, ${compared} a fixed fleet of ${plural(fixedNodes(usage), "node")}.`;
}

/** @param {Usage} usage */
function fixedNodes({ fixedFleet, seconds }) {
  return seconds > 0 ? Math.round(fixedFleet.nodeSeconds / seconds) : 0;
}

/**
 * Paid and used nodes, below the line of the fixed fleet.
 *
 * @param {Pool} pool
 * @param {number} at
 */
function chart({ timeline: { stepSeconds, paid, used }, usage }, at) {
  const most = Math.max(1, usage.peakNodes, fixedNodes(usage));
  const steps = Math.max(1, paid.length);
  /** @param {number[]} values */
  const area = (values) => `M0 ${most}${values.map((value, i) => `V${most - value}H${i + 1}`).join("")}V${most}Z`;
  const began = at - paid.length * stepSeconds * 1000;
  /** @param {string} kind @param {string} text */
  const key = (kind, text) => h("span", {}, h("i", { class: "swatch " + kind }), text);
  return h(
    "figure",
    {},
    h("figcaption", {}, key("ghost", "paid"), key("load", "used by replicas"), key("text", "fixed fleet")),
    h("div", { class: "scale" }, h("span", {}, count(most)), h("span", {}, "0")),
    svg(
      "svg",
      { viewBox: `0 0 ${steps} ${most}`, preserveAspectRatio: "none", role: "img", "aria-label": "Nodes over time" },
      svg("path", { class: "paid", d: area(paid) }),
      svg("path", { class: "used", d: area(used) }),
      svg("path", { class: "fixed", d: `M0 ${most - fixedNodes(usage)}H${steps}` }),
    ),
    h("div", { class: "times" }, h("span", {}, moment(new Date(began).toISOString())), h("span", {}, clock(at / 1000))),
  );
}

/** @param {Usage} usage */
function bill(usage) {
  const all = usage.paid.nodeSeconds;
  const isPriced = usage.pricePerHour > 0;
  const largestFirst = Object.entries(usage.deployments).sort((one, other) => other[1] - one[1]);
  const rest = largestFirst.slice(MOST_DEPLOYMENTS).reduce((sum, [, seconds]) => sum + seconds, 0);
  /** @param {string} use @param {number} seconds @param {string} [kind] */
  const row = (use, seconds, kind) =>
    h(
      "tr",
      { class: kind },
      h("th", {}, use),
      h("td", {}, fixed(seconds / 3600, all < 3600 ? 3 : 1)),
      isPriced && h("td", {}, price(all > 0 ? (usage.paid.price * seconds) / all : 0)),
      h("td", {}, percent(all > 0 ? seconds / all : null)),
    );
  return h(
    "table",
    { class: "bill" },
    h("tr", { class: "soft" }, h("th", {}, "Paid for"), h("td", {}, "Node-hours"), isPriced && h("td", {}, "Price"), h("td", {}, "Share")),
    ...largestFirst.slice(0, MOST_DEPLOYMENTS).map(([name, seconds]) => row("Replicas of " + name, seconds)),
    rest > 0 && row("Other replicas", rest),
    row("Spare room", usage.spare),
    row("Starting", usage.starting),
    row("Draining", usage.draining),
    row("Unusable room", usage.unusable),
    row("Total", all, "total"),
    fixedNodes(usage) > 0 && row("Fixed fleet of " + plural(fixedNodes(usage), "node"), usage.fixedFleet.nodeSeconds, "soft"),
  );
}

/** @param {import("./types.js").PoolNode[]} nodes */
function reasons(nodes) {
  return h(
    "table",
    { class: "reasons" },
    h("tr", { class: "soft" }, ...["Node", "Address", "State", "Replicas", "Used", "Why it stays"].map((head) => h("th", {}, head))),
    ...nodes.map((node) =>
      h("tr", {}, ...[node.id, node.address || "–", node.state, count(node.replicas), percent(node.used), node.why].map((cell) => h("td", {}, cell))),
    ),
  );
}
