// The nodes of the cluster: their state, their replicas, and their free resources.

import { fill, h, keyed, say } from "./dom.js";
import { count, duration, number } from "./format.js";
import { band } from "./overview.js";
import { poolOrders } from "./pool-orders.js";
import { poolCard } from "./pools.js";

/** @typedef {import("./types.js").ClusterNode} ClusterNode */

/** This resource only marks the nodes of servers, and says nothing about how full they are. */
const SERVER = "swell-server";

/** Most names of deployments in a row. */
const MOST_NAMES = 8;

/** A process reports every second; without reports for this long, it has a problem. */
const OLD_SECONDS = 5;

/**
 * What the loss of a node leads to.
 *
 * @param {Pick<ClusterNode, "address" | "controls" | "state" | "roles">[]} all
 * @param {string[]} indispensable addresses of the nodes whose crash ends all others
 */
export function afterALoss(all, indispensable) {
  const hasNext = all.some((node) => !node.controls && node.state === "up" && node.roles.includes("controller"));
  if (indispensable.length > 0) {
    const cluster = all.length === 2 ? "This cluster of two" : "This cluster";
    const rest = all.length === 2 ? "the other node then ends too" : "the other nodes then end too";
    const voters = all.filter((node) => node.roles.includes("controller")).length;
    const cure = voters < 3 ? "Run three nodes with the role controller." : "Check the strategy of the split brain resolver.";
    return `${cluster} does not survive the loss of ${indispensable.join(" or ")}: ${rest}. ${cure}`;
  }
  return hasNext
    ? "If that node goes, the oldest of the others takes over."
    : "No other node has the role controller: if that node goes, nothing is scaled until one is back.";
}

/** @returns {import("./app.js").View} */
export function nodes() {
  const numbers = band();
  const body = h("div", { role: "rowgroup" });
  const about = h("p", { class: "about" });
  const cards = h("div");
  const heads = ["Node", "Roles", "Last report", "Replicas", "Reserved", "Measured", "Runs"];
  const orders = poolOrders();
  const poolCards = keyed(cards, (name) => poolCard(name, orders.confirm));
  const rows = keyed(body, rowOf);

  /** @param {import("./types.js").Nodes} message */
  function show({ header, nodes: all, pools, indispensable }) {
    numbers.show(header);
    if (header.cluster) {
      body.closest(".nodes")?.classList.toggle("servers", header.cluster.onlyServers);
    }
    if (!header.away) {
      const present = pools?.pools ?? [];
      poolCards(present.map((pool) => pool.name)).forEach((card, i) => card.update(present[i], header.at));
    }
    if (header.controller.since > 0) {
      const age = duration(Math.max(0, header.at - header.controller.since) / 1000);
      say(about, `The controller has run on ${header.controller.address} for ${age}. ${afterALoss(all, indispensable)}`);
      about.classList.toggle("fragile", indispensable.length > 0);
    }
    const order = [...all].sort((one, other) => trouble(other) - trouble(one) || (one.address < other.address ? -1 : 1));
    rows(order.map((node) => node.address)).forEach((row, i) => row.update(order[i]));
  }

  return {
    element: h(
      "div",
      { class: "nodes" },
      numbers.element,
      numbers.troubles,
      cards,
      orders.dialog,
      about,
      h(
        "section",
        { class: "card list", role: "table", "aria-label": "Nodes" },
        h("div", { class: "row head", role: "row" }, ...heads.map((head) => h("span", { role: "columnheader" }, head))),
        body,
      ),
    ),
    url: "/page/nodes",
    show,
  };
}

/** @param {ClusterNode} node */
function trouble(node) {
  return node.state !== "up" || (node.reportAge ?? 0) > OLD_SECONDS ? 1 : 0;
}

/**
 * The resources in use: a node may offer others that no replica needs.
 *
 * @param {import("./types.js").Room[]} room
 */
function inUse(room) {
  const amounts = room.filter((each) => each.resource !== SERVER);
  const used = amounts.filter((each) => each.used > 0);
  return used.length > 0 ? used : amounts.slice(0, 1);
}

/**
 * Formats a part of an amount; large ones are bytes of memory.
 *
 * @param {number} value
 * @param {number} all determines the unit
 */
function amount(value, all) {
  return all >= 1e8 ? `${count(value / 2 ** 20)} of ${count(all / 2 ** 20)} MiB` : `${number(value)} of ${number(all)}`;
}

function rowOf() {
  const dot = h("i", { class: "dot", role: "img" });
  const name = h("span");
  const roles = h("span", { role: "cell", class: "soft" });
  const report = h("span", { role: "cell", class: "report" });
  const replicas = h("span", { role: "cell", class: "replicas" });
  const room = h("span", { role: "cell", class: "room" });
  const measured = h("span", { role: "cell", class: "room" });
  const runs = h("span", { role: "cell", class: "runs" });
  const element = h("div", { class: "row", role: "row" }, h("span", { role: "cell", class: "name" }, dot, name), roles, report, replicas, room, measured, runs);
  let drawn = "";

  /** @param {ClusterNode} node */
  function update(node) {
    const isOld = (node.reportAge ?? 0) > OLD_SECONDS;
    say(report, node.reportAge === null ? "–" : node.reportAge < 2 ? "just now" : duration(node.reportAge) + " ago");
    report.classList.toggle("bad", isOld);
    const key = JSON.stringify([{ ...node, reportAge: 0 }, isOld]);
    if (key === drawn) {
      return;
    }
    drawn = key;
    dot.dataset.state = node.state !== "up" ? "trouble" : isOld || node.use?.usedUp ? "late" : "steady";
    dot.setAttribute("aria-label", node.state);
    fill(
      name,
      node.address,
      node.controls && h("em", {}, "controller"),
      node.serves && h("em", { class: "quiet" }, "this page"),
      node.state !== "up" && h("em", { class: "bad" }, node.state),
    );
    say(roles, node.roles.join(", "));
    say(replicas, node.replicas === null ? "" : count(node.replicas));
    fill(
      room,
      ...inUse(node.room).map(({ resource, used, all }) =>
        h("label", {}, `${resource} ${amount(used, all)}`, h("progress", { value: used, max: all })),
      ),
    );
    const { use } = node;
    fill(
      measured,
      use &&
        h(
          "label",
          { class: use.usedUp && "bad" },
          `cpu ${number(use.cpu)} of ${number(use.processors)}${saturation(use)}`,
          h("progress", { value: use.cpu, max: use.processors }),
        ),
      use && h("label", {}, `heap ${count(use.heapMib)} of ${count(use.maxHeapMib)} MiB`, h("progress", { value: use.heapMib, max: use.maxHeapMib })),
    );
    const more = node.deployments.length - MOST_NAMES;
    fill(
      runs,
      ...node.deployments.slice(0, MOST_NAMES).map((each) => h("a", { href: "#/deployments/" + each }, each)),
      more > 0 && h("span", {}, `and ${count(more)} more`),
    );
  }

  return { element, update };
}

/**
 * A node can be short of CPU while it uses little, if other processes fill its machine.
 *
 * @param {{cpu: number, processors: number, usedUp: boolean}} use
 */
function saturation({ cpu, processors, usedUp }) {
  if (!usedUp) {
    return "";
  }
  return cpu < 0.75 * processors ? "; machine saturated by other processes" : ", saturated";
}
