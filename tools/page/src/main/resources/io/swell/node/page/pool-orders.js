// What an operator may order for a pool and its nodes.

import { h, say } from "./dom.js";
import { command } from "./live.js";

/** @typedef {"roll" | "cancel-roll" | "drain" | "cancel-drain"} NodeOrder */
/** @typedef {(order: NodeOrder, name: string) => void} Confirm asks the operator, and then gives the order */

/** @type {Record<NodeOrder, {root: string, title: string, effect: string, button: string}>} */
const ORDERS = {
  roll: {
    root: "pools",
    title: "Roll the pool",
    effect: "All its nodes are replaced, new ones first. Jobs finish on the old nodes.",
    button: "Roll",
  },
  "cancel-roll": { root: "pools", title: "Cancel the roll of", effect: "Old nodes stay, unless they are sealed already.", button: "Cancel the roll" },
  drain: {
    root: "nodes",
    title: "Drain the node",
    effect: "Its replicas are replaced on other nodes, and it is removed once its jobs have finished.",
    button: "Drain",
  },
  "cancel-drain": { root: "nodes", title: "Keep the node", effect: "It stays, unless it is sealed already.", button: "Keep" },
};

/** One dialog for all pools. */
export function poolOrders() {
  let path = "";
  const title = h("h2");
  const effect = h("p", { class: "soft" });
  const reason = h("input", { maxlength: 200, placeholder: "optional, for the log" });
  const problem = h("p", { class: "problem", role: "alert" });
  const go = h("button", { class: "main" });
  const form = h(
    "form",
    { onsubmit: send },
    title,
    effect,
    h("label", {}, "Reason", reason),
    problem,
    h("div", { class: "buttons" }, h("button", { type: "button", onclick: () => dialog.close() }, "Back"), go),
  );
  const dialog = h("dialog", {}, form);

  /** @type {Confirm} */
  function confirm(order, name) {
    path = `/${ORDERS[order].root}/${encodeURIComponent(name)}/${order}`;
    form.reset();
    say(title, `${ORDERS[order].title} ${name}`);
    say(effect, ORDERS[order].effect);
    say(go, ORDERS[order].button);
    say(problem, "");
    dialog.showModal();
  }

  /** @param {SubmitEvent} event */
  async function send(event) {
    event.preventDefault();
    try {
      await command(path, reason.value ? { reason: reason.value } : {});
      dialog.close();
    } catch (error) {
      say(problem, error instanceof Error ? error.message : String(error));
    }
  }

  return { dialog, confirm };
}
