// What an operator may order for a deployment.

import { callForm } from "./call.js";
import { fill, h, say } from "./dom.js";
import { count, moment } from "./format.js";
import { command } from "./live.js";

/** The orders, and how their buttons are labelled. */
const LABELS = { scale: "Scale", pause: "Pause", resume: "Resume" };

const DURATIONS = { "until resumed": null, "10 minutes": "10m", "30 minutes": "30m", "1 hour": "1h", "8 hours": "8h", "1 day": "1d" };

/** @param {string} name */
export function orders(name) {
  /** @type {import("./types.js").Status | null} */
  let status = null;
  /** @type {keyof typeof LABELS} */
  let kind = "scale";

  const replicas = h("input", { type: "number", min: 0, max: 100_000, step: 1, required: true, inputmode: "numeric" });
  const unit = h("span");
  const replicasLine = h("label", {}, unit, replicas);
  const duration = h("select", {}, ...Object.keys(DURATIONS).map((label) => h("option", {}, label)));
  const reason = h("input", { maxlength: 200, placeholder: "optional, for the log" });
  const durationLine = h("label", {}, "For how long", duration);
  const problem = h("p", { class: "problem", role: "alert" });
  const title = h("h2");
  const go = h("button", { class: "main" });
  const form = h(
    "form",
    { onsubmit: send },
    title,
    replicasLine,
    durationLine,
    h("label", {}, "Reason", reason),
    problem,
    h("div", { class: "buttons" }, h("button", { type: "button", onclick: () => dialog.close() }, "Cancel"), go),
  );
  const dialog = h("dialog", {}, form);
  const call = callForm(name);
  const buttons = h("div", { class: "orders" });
  const element = h("div", { class: "orders" }, buttons, dialog, call.dialog); // replacing the buttons leaves an open dialog as it is

  /**
   * Prepares the dialog for an order.
   *
   * @param {keyof typeof LABELS} order
   */
  function prepare(order) {
    kind = order;
    form.reset();
    say(title, order === "scale" ? `Scale ${name} manually` : `${LABELS[order]} the scaling of ${name}`);
    say(go, LABELS[order]);
    replicasLine.hidden = order !== "scale";
    replicas.disabled = order !== "scale";
    say(unit, status?.server ? "Nodes" : "Replicas");
    replicas.min = status?.server ? "1" : "0";
    replicas.value = String(status?.target ?? 1);
    durationLine.hidden = order === "resume";
    say(problem, "");
  }

  /** @param {"scale" | "pause"} order */
  function open(order) {
    prepare(order);
    dialog.showModal();
  }

  /** Needs no dialog, unless it fails. */
  function resume() {
    prepare("resume");
    void give({});
  }

  /** @param {SubmitEvent} event */
  async function send(event) {
    event.preventDefault();
    const time = /** @type {Record<string, string | null>} */ (DURATIONS)[duration.value];
    await give({
      ...(kind === "scale" ? { replicas: Number(replicas.value) } : {}),
      ...(time ? { for: time } : {}),
      ...(reason.value ? { reason: reason.value } : {}),
    });
  }

  /** @param {object} details of the order that the dialog is prepared for */
  async function give(details) {
    try {
      await command(`/deployments/${name}/${kind}`, details);
      dialog.close();
    } catch (error) {
      say(problem, error instanceof Error ? error.message : String(error));
      if (!dialog.open) {
        dialog.showModal();
      }
    }
  }

  let drawn = "";

  /** @param {import("./types.js").Status} latest */
  function show(latest) {
    status = latest;
    const scales = !latest.server?.advises;
    const key = JSON.stringify([latest.order, scales]);
    if (key === drawn) {
      return;
    }
    drawn = key;
    const held = latest.order;
    fill(
      buttons,
      held && h("span", { class: "held" }, sentence(held)),
      held && h("button", { class: "main", onclick: resume }, "Resume"),
      !latest.server && h("button", { onclick: call.open }, "Call …"),
      scales && h("button", { onclick: () => open("scale") }, "Scale …"),
      scales && held?.kind !== "paused" && h("button", { onclick: () => open("pause") }, "Pause …"),
    );
  }

  return { element, show };
}

/** @param {import("./types.js").Order} order */
function sentence(order) {
  const until = order.until ? " until " + moment(order.until) : "";
  return (order.kind === "paused" ? `Paused at ${count(order.replicas)}` : `Scaled manually to ${count(order.replicas)}`) + until;
}
