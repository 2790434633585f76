// The history of a deployment, in steps that suit the time shown.

/** @typedef {import("./types.js").History} History */
/** @typedef {import("./types.js").Column} Column */

/** Most steps in a chart; more would be noise. */
const MOST_STEPS = 200;

/**
 * The last seconds of a history. The newest steps are short; they are joined if the others are longer.
 *
 * @param {History} history
 * @param {number} span
 * @returns {History}
 */
export function thinned(history, span) {
  const length = span / MOST_STEPS;
  /** @type {number[]} index of the first step of each group */
  const groups = [];
  let end = 0;
  history.at.forEach((at, i) => {
    if (at >= history.until - span - 20 && (groups.length === 0 || at >= end)) {
      groups.push(i);
      end = (Math.floor(at / length) + 1) * length;
    }
  });
  /** @param {Column} column */
  const means = (column) =>
    groups.map((from, i) => {
      const known = column.slice(from, groups[i + 1] ?? column.length).filter((value) => value !== null);
      return known.length === 0 ? null : known.reduce((sum, value) => sum + value, 0) / known.length;
    });
  return {
    at: groups.map((i) => history.at[i]),
    until: history.until,
    arrivals: means(history.arrivals),
    late: means(history.late),
    failures: means(history.failures),
    rejections: means(history.rejections),
    queued: means(history.queued),
    working: means(history.working),
    target: means(history.target),
    running: means(history.running),
    starting: means(history.starting),
    draining: means(history.draining),
    ...(history.slots && history.cpu && { slots: means(history.slots), cpu: means(history.cpu) }),
  };
}

/**
 * Counts requests beyond the slots of the replicas as waiting. The history misses a queue that formed and ended within a step.
 *
 * @param {History} history
 * @param {number} slots of each replica; 0 if they are not known
 * @returns {History}
 */
export function withinSlots(history, slots) {
  const beyond = history.working.map((working, i) => {
    const room = slots * ((history.running[i] ?? 0) + (history.draining[i] ?? 0));
    return slots > 0 ? Math.max(0, (working ?? 0) - room) : 0;
  });
  return {
    ...history,
    working: history.working.map((value, i) => (value === null ? null : value - beyond[i])),
    queued: history.queued.map((value, i) => (value === null ? null : value + beyond[i])),
  };
}

/**
 * The target at the end of each step. The history has only means of samples, which lag behind a change and would draw steps that
 * nobody decided. So they are used only for the time before the oldest known decision.
 *
 * @param {History} history
 * @param {import("./types.js").Decision[]} changes oldest first
 * @returns {Column}
 */
export function targets(history, changes) {
  const latestFirst = changes.map(({ at, after }) => ({ at: Date.parse(at) / 1000, after })).reverse();
  return history.target.map((mean, i) => {
    const end = history.at[i + 1] ?? Infinity;
    return mean === null ? null : (latestFirst.find((change) => change.at < end)?.after ?? mean);
  });
}

/**
 * Removes zeros from a line, except beside other values.
 *
 * @param {Column} column
 * @returns {Column}
 */
export function withoutZeros(column) {
  return column.map((value, i) => (value || column[i - 1] || column[i + 1] ? value : null));
}

/**
 * How long requests waited at a time. The latest step is used for up to 20 s after its end, until the next one arrives.
 *
 * @param {import("./types.js").Waits[]} waits
 * @param {number} time
 */
export function waitsAt(waits, time) {
  const next = waits.findIndex((step) => Date.parse(step.at) / 1000 > time);
  const step = waits.at(next === -1 ? -1 : next - 1);
  return next !== 0 && step && time < Date.parse(step.at) / 1000 + step.seconds + (next === -1 ? 20 : 0) ? step : undefined;
}

/**
 * Replicas of the replay at a time.
 *
 * @param {import("./types.js").Played | null} played
 * @param {number} time
 */
export function playedAt(played, time) {
  const next = played?.at.findIndex((at) => at > time) ?? 0;
  if (!played || next === 0 || time >= played.at[played.at.length - 1] + 20) {
    return null;
  }
  return played.changed.replicas.at(next === -1 ? -1 : next - 1) ?? null;
}

/**
 * The points of a verdict's plot: the beginning and the end of each step, and null where steps are missing.
 *
 * @template {{at: number, seconds: number}} Step
 * @param {Step[]} timeline
 */
export function withGaps(timeline) {
  const points = timeline.flatMap((step, i) => {
    const end = step.at / 1000 + step.seconds;
    const gap = timeline[i + 1]?.at > end * 1000 ? [{ at: end, step: null }] : [];
    return [{ at: step.at / 1000, step }, { at: end - 0.001, step }, ...gap];
  });
  return { at: points.map((point) => point.at), steps: points.map((point) => point.step) };
}
