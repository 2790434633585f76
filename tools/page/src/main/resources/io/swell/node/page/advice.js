// Shows the settings that would have done better in the last hour.

import { fill, h, say, svg } from "./dom.js";
import { count, percent } from "./format.js";
import { ask } from "./live.js";

/** @typedef {import("./types.js").Advice} Advice */
/** @typedef {{ replicaSeconds: number, late: number }} Point */

/** The chart and the edges of its plot, in pixels. */
const [WIDTH, HEIGHT, LEFT, RIGHT, TOP, BOTTOM] = [360, 190, 48, 346, 22, 162];

/**
 * @param {string} name of the deployment
 * @param {(changes: Record<string, string>) => void} chosen plays a suggestion
 */
export function advice(name, chosen) {
  const element = h("div", { class: "advice", "aria-live": "polite" });
  const button = h("button", { type: "button", class: "suggest", onclick: search }, "Suggest");

  async function search() {
    const note = h("p", { class: "exact" }, "Simulating other settings…");
    button.disabled = true;
    fill(element, note);
    try {
      let found;
      do {
        found = await ask("/page/advice?name=" + name, {}); // the node holds the request for some seconds
      } while (found.searching && element.isConnected);
      if (!found.searching) {
        say(note, summary(found));
        fill(element, note, ...(found.tried.length > 0 ? [curve(found), list(found, chosen)] : []));
      }
    } catch (error) {
      say(note, error instanceof Error ? error.message : String(error));
    }
    button.disabled = false;
  }

  return { element, button, search };
}

/** @param {Record<string, string>} changes */
export function changesText(changes) {
  return Object.entries(changes).map(([key, value]) => `${key} ${value}`).join(", ");
}

/** @param {Advice} found */
function summary({ present, suggestions, tried }) {
  if (tried.length === 0) {
    return "No advice. " + present.trust.sentence;
  }
  return suggestions.length > 0
    ? `The best of ${tried.length} other settings for this load. Choose one for its range and its configuration.`
    : `None of ${tried.length} other settings is clearly better for this load.`;
}

/**
 * @param {Advice} found
 * @param {(changes: Record<string, string>) => void} chosen
 */
function list({ present: { configured }, suggestions }, chosen) {
  const items = suggestions.map(({ changes, estimate, nodes }) => {
    const cost = estimate.replicaSeconds / configured.replicaSeconds - 1;
    const late = `${percent(estimate.late)} late instead of ${percent(configured.late)}`;
    return h(
      "li",
      {},
      h("button", { onclick: () => chosen(changes) }, changesText(changes)),
      h("small", {}, `${late}, ${percent(Math.abs(cost))} ${cost > 0 ? "more" : "fewer"} replica-seconds`, nodes && ". " + nodes),
    );
  });
  return h("ol", {}, ...items);
}

/**
 * Late requests against cost, with a line through the settings that no other beats in both.
 *
 * @param {Advice} found
 */
function curve({ present: { configured }, suggestions, tried }) {
  const marked = [configured, ...suggestions.map((each) => each.estimate)];
  // Far worse settings would squeeze the interesting ones into a corner.
  const near = tried.filter((each) => each.replicaSeconds <= 1.25 * configured.replicaSeconds && each.late <= 2 * configured.late + 0.02);
  const all = [...near, ...marked].sort((a, b) => a.replicaSeconds - b.replicaSeconds || a.late - b.late);
  const least = 0.98 * all[0].replicaSeconds;
  const most = Math.max(1, 1.02 * all[all.length - 1].replicaSeconds);
  const latest = Math.max(0.01, ...all.map((each) => each.late));
  const x = (/** @type {Point} */ point) => LEFT + ((RIGHT - LEFT) * (point.replicaSeconds - least)) / (most - least);
  const y = (/** @type {Point} */ point) => BOTTOM - ((BOTTOM - TOP) * point.late) / latest;
  const frontier = all.filter((each, i) => all.slice(0, i).every((cheaper) => cheaper.late > each.late));
  return svg(
    "svg",
    { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: "img", "aria-label": "Late requests against replica-seconds of each setting" },
    svg("path", { d: `M${LEFT} ${TOP}V${BOTTOM}H${RIGHT}` }),
    label(LEFT - 6, TOP + 4, "end", percent(latest)),
    label(LEFT - 6, (TOP + BOTTOM) / 2, "end", "late"),
    label(LEFT - 6, BOTTOM, "end", "0"),
    label(LEFT, HEIGHT - 5, "start", count(least)),
    label((LEFT + RIGHT) / 2, HEIGHT - 5, "middle", "replica-seconds"),
    label(RIGHT, HEIGHT - 5, "end", count(most)),
    svg("polyline", { points: frontier.map((each) => `${x(each)},${y(each)}`).join(" ") }),
    ...near.map((each) => svg("circle", { cx: x(each), cy: y(each), r: 2.5 }, svg("title", {}, changesText(each.changes)))),
    ...marked.map((each, i) =>
      svg(
        "g",
        { class: i === 0 ? "today" : "suggested" },
        svg("circle", { cx: x(each), cy: y(each), r: i === 0 ? 4.5 : 7 }),
        i === 0 ? label(x(each), y(each) - 9, "middle", "today") : label(x(each), y(each) + 4, "middle", String(i)),
      ),
    ),
  );
}

/**
 * @param {number} x
 * @param {number} y
 * @param {string} anchor
 * @param {string} text
 */
function label(x, y, anchor, text) {
  return svg("text", { x, y, "text-anchor": anchor }, text);
}
