// A node pool: its size over time, what it has cost, and why each node stays.

import { fill, h, keyed, say, svg } from "./dom.js";
import { clock, count, duration, moment, percent, plural } from "./format.js";

/** @typedef {import("./types.js").Pool} Pool */
/** @typedef {import("./types.js").PoolNode} PoolNode */
/** @typedef {import("./types.js").Usage} Usage */
/** @typedef {import("./pool-orders.js").Confirm} Confirm */

const MOST_DEPLOYMENTS = 6;

/**
 * The card of a pool. Its buttons outlast each update, so that they keep the focus and lose no click.
 *
 * @param {string} name
 * @param {Confirm} confirm
 */
export function poolCard(name, confirm) {
  const facts = h("span", { class: "soft" });
  const progress = h("span", { class: "held" });
  const cancel = h("button", { onclick: () => confirm("cancel-roll", name) }, "Cancel the roll …");
  const orders = h("div", { class: "orders" }, progress, cancel, h("button", { onclick: () => confirm("roll", name) }, "Roll …"));
  const reason = h("p", { class: "reason" });
  const cost = h("div", { class: "cost" });
  const nodes = nodeTable(confirm);
  const element = h("section", { class: "card pool", "aria-label": "Pool " + name }, h("h2", {}, "Pool " + name, facts), orders, reason, cost, nodes.element);

  /**
   * @param {Pool} pool
   * @param {number} at milliseconds since 1970
   */
  function update(pool, at) {
    const takesOrders = Boolean(pool.settings) && !pool.managedBy;
    say(facts, summary(pool));
    say(reason, pool.reason ? pool.reason[0].toUpperCase() + pool.reason.slice(1) + "." : "");
    reason.hidden = !pool.reason;
    say(progress, pool.roll ? rolling(pool.roll) : "");
    progress.classList.toggle("bad", Boolean(pool.roll?.stopped));
    orders.hidden = !takesOrders;
    cancel.hidden = !pool.roll;
    fill(cost, h("p", { class: "saving" }, saving(pool.usage)), chart(pool, at), bill(pool.usage));
    nodes.update(pool.nodes, takesOrders);
  }

  return { element, update };
}

/** @param {Pool} pool */
function summary(pool) {
  return [
    plural(pool.count, "node") + (pool.wanted === pool.count ? "" : `, needs ${count(pool.wanted)}`),
    `${count(pool.minNodes)} to ${count(pool.maxNodes)} from ${pool.provider}`,
    `a node starts in ${duration(pool.startMillis / 1000)}`,
    pool.managedBy && `sized by ${pool.managedBy}`,
    pool.settings?.version && `version ${pool.settings.version}`,
    pool.settings?.revision && `applied, revision ${pool.settings.revision}`,
  ]
    .filter(Boolean)
    .join(" · ");
}

/**
 * A roll in a sentence. Why it has stopped is among the pool's troubles.
 *
 * @param {import("./types.js").Roll} roll
 */
export function rolling({ nodes, left, stopped, why }) {
  const replaced = `${count(nodes - left)} of ${plural(nodes, "node")} replaced`;
  return stopped ? `The roll has stopped with ${replaced}` : `Rolling: ${replaced}${why && "; " + why}`;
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
  const cost = `${hours} node-hours${pricePerHour > 0 ? " at a price of " + price(paid.price) : ""} in ${duration(seconds)}`;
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
    h("figcaption", {}, key("ghost", "paid"), key("load", "held by deployments"), key("text", "fixed fleet")),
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
    ...largestFirst.slice(0, MOST_DEPLOYMENTS).map(([name, seconds]) => row("Deployment " + name, seconds)),
    rest > 0 && row("Other deployments", rest),
    row("Spare capacity", usage.spare),
    row("Starting", usage.starting),
    row("Draining", usage.draining),
    row("Unusable capacity", usage.unusable),
    row("Total", all, "total"),
    fixedNodes(usage) > 0 && row("Fixed fleet of " + plural(fixedNodes(usage), "node"), usage.fixedFleet.nodeSeconds, "soft"),
  );
}

/** @param {Confirm} confirm */
function nodeTable(confirm) {
  const heads = ["Node", "Address", "State", "Replicas", "Used", "Why it stays", ""];
  const body = h("tbody");
  const element = h("table", { class: "reasons" }, h("thead", {}, h("tr", { class: "soft" }, ...heads.map((head) => h("th", {}, head)))), body);
  const rows = keyed(body, (id) => nodeRow(id, confirm));

  /**
   * @param {PoolNode[]} nodes
   * @param {boolean} takesOrders
   */
  function update(nodes, takesOrders) {
    element.hidden = nodes.length === 0;
    rows(nodes.map((node) => node.id)).forEach((row, i) => row.update(nodes[i], takesOrders));
  }

  return { element, update };
}

/**
 * @param {string} id
 * @param {Confirm} confirm
 */
function nodeRow(id, confirm) {
  let isDrained = false;
  const cells = Array.from({ length: 5 }, () => h("td"));
  const button = h("button", { onclick: () => confirm(isDrained ? "cancel-drain" : "drain", id) });
  const element = h("tr", {}, h("td", {}, id), ...cells, h("td", {}, h("div", { class: "orders" }, button)));

  /**
   * @param {PoolNode} node
   * @param {boolean} takesOrders
   */
  function update(node, takesOrders) {
    [node.address || "–", node.state, count(node.replicas), percent(node.used), node.why].forEach((text, i) => say(cells[i], text));
    isDrained = node.retiring === "drained";
    say(button, isDrained ? "Keep …" : "Drain …");
    button.hidden = !takesOrders || node.state === "sealed" || node.state === "ending";
  }

  return { element, update };
}
