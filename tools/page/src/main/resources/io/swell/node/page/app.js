// Shows the view that the address names, and how old its data is.

import { fill, say } from "./dom.js";
import { clock, duration } from "./format.js";
import { listen } from "./live.js";
import { overview } from "./overview.js";
import { nodes } from "./nodes.js";

/**
 * @typedef {object} View
 * @property {HTMLElement} element
 * @property {string} url of its server-sent events
 * @property {(message: any) => void} show
 * @property {HTMLInputElement} [search]
 * @property {() => void} [end]
 */

const main = /** @type {HTMLElement} */ (document.getElementById("main"));
const connection = /** @type {HTMLElement} */ (document.getElementById("connection"));
const absence = /** @type {HTMLElement} */ (document.getElementById("absence"));

/** @type {View | null} */
let view = null;
let stop = () => {};
let turns = 0;
/** @type {import("./types.js").Header | null} */
let header = null;

/** Loaded later, since the list of deployments does not need its charts. */
const loadDeployment = () => import("./deployment.js");

/** @returns {Promise<View>} */
async function chosen() {
  const [, kind, name] = location.hash.split("/");
  if (kind === "deployments" && name) {
    const { deployment } = await loadDeployment();
    return deployment(name);
  }
  return kind === "nodes" ? nodes() : overview();
}

async function show() {
  const turn = ++turns;
  const next = await chosen();
  if (turn !== turns) {
    next.end?.(); // the address has changed meanwhile
    return;
  }
  stop(); // not before: if the scripts of the next view cannot be loaded, this one stays up to date
  view?.end?.();
  view = next;
  fill(main, next.element);
  for (const link of document.querySelectorAll("nav a")) {
    const isHere = (link.getAttribute("href") === "#/nodes") === location.hash.startsWith("#/nodes");
    link.toggleAttribute("aria-current", isHere);
  }
  document.title = "Swell";
  scrollTo(0, 0);
  stop = listen(
    next.url,
    (message) => {
      if (!header) {
        setTimeout(() => loadDeployment().catch(() => {}), 1000); // in advance, while the node can be reached
      }
      const wasKnown = header;
      header = message.header ?? header;
      if (header?.away && wasKnown) {
        header.at = wasKnown.at; // the time of the data that is still shown
      }
      next.show(message);
    },
    tellAge,
  );
}

/**
 * Shows whether the data is up to date.
 *
 * @param {"live" | "old" | "lost"} state
 * @param {number} seconds since the last message
 * @param {string} why the node refuses to send more
 */
function tellAge(state, seconds, why) {
  const away = header?.away;
  const isOld = state !== "live" || away !== null;
  document.body.classList.toggle("old", isOld && header !== null);
  connection.className = state === "lost" ? "bad" : isOld ? "warn" : "good";
  absence.hidden = !away || state === "lost";
  say(absence, away ? `${away[0].toUpperCase()}${away.slice(1)}.` : "");
  if (why) {
    say(connection, why);
  } else if (state === "lost") {
    say(connection, `No connection to this node for ${duration(seconds)}; trying again`);
  } else if (header === null) {
    say(connection, "Waiting for the controller");
  } else if (away) {
    say(connection, header.at > 0 ? `Waiting for the controller; this is from ${clock(header.at / 1000)}` : "Waiting for the controller");
  } else if (state === "old") {
    say(connection, `Last update ${duration(seconds)} ago`);
  } else {
    const since = header.controller.since;
    const age = since > 0 ? " for " + duration(Math.max(0, header.at - since) / 1000) : "";
    say(connection, `Live · controller on ${header.controller.address}${age}`);
  }
}

addEventListener("hashchange", () => void show());
addEventListener("keydown", (event) => {
  const isTyping = event.target instanceof HTMLInputElement || event.target instanceof HTMLSelectElement;
  if (event.key === "/" && !isTyping && view?.search) {
    event.preventDefault();
    view.search.focus();
  } else if (event.key === "Escape" && !document.querySelector("dialog[open]") && location.hash.length > 2) {
    location.hash = "#/";
  }
});
void show();
