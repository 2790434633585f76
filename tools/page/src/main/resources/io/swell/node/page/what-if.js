// Replays the last hour with other settings.

import { advice, changesText } from "./advice.js";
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
  const play = h("button", { class: "main" }, "Replay");
  const problem = h("p", { class: "problem", role: "alert" });
  const result = h("div", { class: "result", "aria-live": "polite" });
  const suggested = advice(name, replay);
  const element = h(
    "section",
    { class: "card what-if", "aria-label": "What if" },
    h("form", { onsubmit: send }, h("h2", {}, "What if"), keys, h("span", {}, "were"), value, policy, was, suggested.button, play),
    problem,
    result,
    suggested.element,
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
  function send(event) {
    event.preventDefault();
    replay({ [keys.value]: keys.value === "policy" ? policy.value : value.value.trim() });
  }

  /** @param {Record<string, string>} changes */
  async function replay(changes) {
    play.disabled = true;
    say(problem, "");
    try {
      const played = await ask("/page/what-if?name=" + name, changes);
      const canTell = played.trust.level !== "none";
      fill(result, ...(canTell ? outcome(played, changesText(changes)) : [h("p", { class: "answer" }, played.trust.sentence), table(played)]));
      drawn(canTell ? played : null);
      if (canTell && !suggested.element.hasChildNodes()) {
        suggested.search();
      }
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
    const offered = [...keys.options].map((each) => each.value);
    if (settings && offered.join() === Object.keys(present).join()) {
      tellPresent(); // another configuration may have been applied
    } else if (settings) {
      fill(keys, ...Object.keys(present).map((key) => h("option", {}, key)));
      fill(policy, ...settings.policies.map((each) => h("option", {}, each)));
      keys.value = "upscale-delay" in present ? "upscale-delay" : (Object.keys(present)[0] ?? "");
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
  if (key === "slo.violations") {
    return String(Math.min(0.5, Number(digits) * 2));
  }
  return unit ? Math.round(half * 10) / 10 + unit : String(key === "max-replicas" ? Number(digits) * 2 : Number(digits) + 1);
}

/**
 * The result in a sentence, then in numbers.
 *
 * @param {import("./types.js").Played} played
 * @param {string} change
 */
function outcome(played, change) {
  const { configured, changed, configuration, trust } = played;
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
  return [
    h("p", { class: "answer" }, ...answer(configured, changed)),
    ...(played.nodes ? [h("p", {}, played.nodes)] : []),
    table(played, change),
    h("p", { class: "exact" }, trust.sentence),
    h("div", { class: "copy" }, h("code", {}, configuration.trim()), copy),
  ];
}

/**
 * @param {import("./types.js").Played} played
 * @param {string} [change] without it, there is no column for the change
 */
function table({ seconds, lateAfter, ranReplicaSeconds, ranLate, configured, changed }, change) {
  const runs = change ? [configured, changed] : [configured];
  /** @type {[string, string, (run: import("./types.js").Run) => import("./dom.js").Child[]][]} */
  const rows = [
    ["Replica-seconds", count(ranReplicaSeconds), (run) => ranged(run.replicaSeconds, run.replicaSecondsRange, count)],
    [`Requests that waited over ${duration(lateAfter)}`, ranLate === null ? "" : percent(ranLate), (run) => ranged(run.late, run.lateRange, percent)],
    ["Longest wait of 99 % of requests", "", (run) => [duration(run.waitP99)]],
    ["Peak replicas", "", (run) => [count(run.peak)]],
    ["Times scaled", "", (run) => [count(run.changes)]],
  ];
  const headings = [`Last ${duration(seconds)}`, "as it ran", "replayed", change];
  return h(
    "table",
    {},
    h("thead", {}, h("tr", {}, ...headings.map((heading) => heading && h("th", {}, heading)))),
    h("tbody", {}, ...rows.map(([title, ran, cell]) => h("tr", {}, h("th", {}, title), h("td", {}, ran), ...runs.map((run) => h("td", {}, ...cell(run)))))),
  );
}

/**
 * @param {number} middle
 * @param {import("./types.js").Range} range
 * @param {(value: number) => string} format
 */
function ranged(middle, { low, high }, format) {
  return [format(middle), format(low) !== format(high) && h("small", { title: "Range of all draws" }, `${format(low)} to ${format(high)}`)];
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
