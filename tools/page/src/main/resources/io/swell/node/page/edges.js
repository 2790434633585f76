// The deployments that call this one, or that it calls, with their rates.

import { h, keyed, say } from "./dom.js";
import { number } from "./format.js";

/** @param {string} title */
export function edges(title) {
  const list = h("ul", { class: "edges" });
  const element = h("section", { class: "card", hidden: true }, h("h2", {}, title), list);
  const rows = keyed(list, (name) => {
    const rate = h("span");
    return { element: h("li", {}, h("a", { href: "#/deployments/" + name }, name), rate), rate };
  });

  return {
    element,
    /** @param {import("./types.js").Edge[]} all */
    show(all) {
      // By name, so that a link does not move under the pointer.
      const sorted = [...all].sort((one, other) => one.deployment.localeCompare(other.deployment));
      element.hidden = all.length === 0;
      rows(sorted.map((edge) => edge.deployment)).forEach((row, i) => say(row.rate, `${number(sorted[i].callsPerSecond)} calls/s`));
    },
  };
}
