// Replays the last hour with other settings.

import { fill, h, say } from "./dom.js";
import { count, duration, percent } from "./format.js";
import { ask } from "./live.js";

/** Smaller differences are shown as none. */
const NOTHING = 0.0005;

/**
 * @param {string} name of the deployment
 * @param {(played: import("./types.js").Played | null) => void} drawn shows the replicas of the replay
 */
export function whatIf(name, drawn) {
  /** @type {Record<string, string>} */
  let present = {};
  const keys = h("select", { "aria-label": "Setting", onchange: () => edit() });
  const value = h("input", { "aria-label": "Value", required: true, size: 8, autocomplete: "off" });
  const policy = h("select", { "aria-label": "Policy", hidden: true });
  const was = h("span", { class: "was" });
  const play = h("button", { class: "main" }, "Play it again");
  const problem = h("p", { class: "problem", role: "alert" });
  const result = h("div", { class: "result", "aria-live": "polite" });
  const element = h(
    "section",
    { class: "card what-if", "aria-label": "What if" },
    h("form", { onsubmit: send }, h("h2", {}, "What if"), keys, h("span", {}, "were"), value, policy, was, play),
    problem,
    result,
  );

  function edit() {
    const isPolicy = keys.value === "policy";
    const now = present[keys.value] ?? "";
    value.hidden = isPolicy;
    value.disabled = isPolicy;
    policy.hidden = !isPolicy;
    value.value = proposal(keys.value, now);
    policy.value = [...policy.options].find((each) => each.value !== now)?.value ?? now;
    tellPresent();
  }

  function tellPresent() {
    const now = present[keys.value] ?? "";
    say(was, now === "null" ? "(not set now)" : `instead of ${now}`);
  }

  /** @param {SubmitEvent} event */
  async function send(event) {
    event.preventDefault();
    play.disabled = true;
    say(problem, "");
    try {
      const proposed = keys.value === "policy" ? policy.value : value.value.trim();
      const played = await ask("/page/what-if?name=" + name, { [keys.value]: proposed });
      fill(result, ...outcome(played, `${keys.value} ${proposed}`));
      drawn(played);
    } catch (error) {
      say(problem, error instanceof Error ? error.message : String(error));
      fill(result);
      drawn(null);
    }
    play.disabled = false;
  }

  /** @param {import("./types.js").Settings | null} settings */
  function show(settings) {
    element.hidden = settings === null;
    present = settings?.autoscaling ?? present;
    if (settings && keys.options.length > 0) {
      tellPresent(); // another configuration may have been applied
    } else if (settings) {
      fill(keys, ...Object.keys(present).map((key) => h("option", {}, key)));
      fill(policy, ...settings.policies.map((each) => h("option", {}, each)));
      keys.value = "upscale-delay";
      edit();
    }
  }

  return { element, show };
}

/**
 * A value to try: half of a duration, one more of a number.
 *
 * @param {string} key
 * @param {string} now
 */
export function proposal(key, now) {
  const [, digits, unit] = /^([\d.]+)([a-z]*)$/.exec(now) ?? [];
  if (digits === undefined) {
    return key === "slo.wait" ? "500ms" : "";
  }
  const half = Number(digits) / 2;
  if (unit === "s" && half < 1) {
    return half * 1000 + "ms";
  }
  return unit ? Math.round(half * 10) / 10 + unit : String(key === "max-replicas" ? Number(digits) * 2 : Number(digits) + 1);
}

/**
 * The result in a sentence, then in numbers.
 *
 * @param {import("./types.js").Played} played
 * @param {string} change
 */
function outcome({ seconds, lateAfter, ranReplicaSeconds, ranLate, configured, changed, configuration }, change) {
  const copy = h(
    "button",
    {
      onclick: async () => {
        await navigator.clipboard.writeText(configuration);
        say(copy, "Copied");
      },
    },
    "Copy",
  );
  /** @type {[string, string, string, string][]} */
  const rows = [
    ["Replica-seconds", count(ranReplicaSeconds), count(configured.replicaSeconds), count(changed.replicaSeconds)],
    [`Requests that waited over ${duration(lateAfter)}`, ranLate === null ? "" : percent(ranLate), percent(configured.late), percent(changed.late)],
    ["Longest wait of 99 % of requests", "", duration(configured.waitP99), duration(changed.waitP99)],
    ["Most replicas at once", "", count(configured.peak), count(changed.peak)],
    ["Times scaled", "", count(configured.changes), count(changed.changes)],
  ];
  const error = ranReplicaSeconds > 0 ? configured.replicaSeconds / ranReplicaSeconds - 1 : 0;
  const compared = Math.abs(error) < NOTHING ? "exactly as many" : `${percent(Math.abs(error))} ${error > 0 ? "more" : "fewer"}`;
  return [
    h("p", { class: "answer" }, ...answer(configured, changed)),
    h(
      "table",
      {},
      h("thead", {}, h("tr", {}, h("th", {}, `Last ${duration(seconds)}`), h("th", {}, "as it ran"), h("th", {}, "replayed"), h("th", {}, change))),
      h("tbody", {}, ...rows.map(([title, ...cells]) => h("tr", {}, h("th", {}, title), ...cells.map((cell) => h("td", {}, cell))))),
    ),
    h(
      "p",
      { class: "exact" },
      `How exact is this? With the present settings the replay took ${compared} replica-seconds than the deployment did. It knows arrivals to within 2 s, or 20 s before the last five minutes, and only the mean duration of requests.`.replace(
        "exactly as many replica-seconds than",
        "as many replica-seconds as",
      ),
    ),
    h("div", { class: "copy" }, h("code", {}, configuration.trim()), copy),
  ];
}

/**
 * @param {import("./types.js").Run} configured
 * @param {import("./types.js").Run} changed
 */
function answer(configured, changed) {
  const cost = configured.replicaSeconds > 0 ? changed.replicaSeconds / configured.replicaSeconds - 1 : 0;
  const lateness = changed.late - configured.late;
  const isSame = Math.abs(lateness) < NOTHING;
  return [
    h(
      "strong",
      { class: isSame ? "" : lateness < 0 ? "good" : "bad" },
      isSame ? `As many late requests (${percent(changed.late)})` : `${percent(changed.late)} instead of ${percent(configured.late)} late requests`,
    ),
    Math.abs(cost) < NOTHING ? " for the same replica-seconds." : ` for ${percent(Math.abs(cost))} ${cost > 0 ? "more" : "fewer"} replica-seconds.`,
  ];
}
