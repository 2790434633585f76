// What callers feel, computed from the history: answers, and by Little's law the time that each took.

/** @typedef {import("./types.js").History} History */
/** @typedef {import("./types.js").Column} Column */

/** Values are means over at least this many seconds, since a single step has one load report more or less by chance. */
const SMOOTHED_SECONDS = 10;

/** Requests at once that differ by less than this factor are one point of the curve. */
const BAND = 1.35;

/**
 * Answers per second, and the mean seconds that requests waited and were worked on. Answers are the arrivals that neither
 * failed nor added to the ongoing requests.
 *
 * @param {History} history
 * @returns {{answers: Column, atOnce: Column, waiting: Column, working: Column}}
 */
export function responses(history) {
  const { at } = history;
  /** @param {number} i */
  const length = (i) => (at[i + 1] ?? history.until) - at[i];
  /** @param {number} i */
  const ongoing = (i) => (history.working[i] ?? 0) + (history.queued[i] ?? 0);
  /** Ongoing requests when a step begins. @param {number} i */
  const edge = (i) => (ongoing(Math.max(0, i - 1)) + ongoing(Math.min(at.length - 1, i))) / 2;
  const spans = at.map((_, last) => {
    const sum = { seconds: 0, ended: -edge(last + 1), failed: 0, waited: 0, worked: 0 };
    let i = last;
    for (; i >= 0 && history.working[i] !== null && sum.seconds < SMOOTHED_SECONDS; i--) {
      sum.seconds += length(i);
      sum.ended += length(i) * ((history.arrivals[i] ?? 0) - (history.rejections[i] ?? 0));
      sum.failed += length(i) * (history.failures[i] ?? 0);
      sum.waited += length(i) * (history.queued[i] ?? 0);
      sum.worked += length(i) * (history.working[i] ?? 0);
    }
    sum.ended += edge(i + 1);
    return sum.seconds > 0 && sum.ended >= 1 && sum.worked > 0 ? sum : null;
  });
  return {
    answers: spans.map((sum) => sum && Math.max(0, sum.ended - sum.failed) / sum.seconds),
    atOnce: spans.map((sum) => sum && sum.worked / sum.seconds),
    waiting: spans.map((sum) => sum && sum.waited / sum.ended),
    working: spans.map((sum) => sum && sum.worked / sum.ended),
  };
}

/**
 * Answers per second by requests at once, in ascending order. Each point is the median of similar times, which leaves
 * out the moments in which the load changed.
 *
 * @param {{answers: Column, atOnce: Column}} measured
 * @returns {{atOnce: number, answers: number}[]}
 */
export function curve({ answers, atOnce }) {
  /** @type {Map<number, number[]>} */
  const bands = new Map();
  atOnce.forEach((value, i) => {
    if (value) {
      const band = Math.round(Math.log(value) / Math.log(BAND));
      bands.set(band, [...(bands.get(band) ?? []), i]);
    }
  });
  /** @param {Column} column @param {number[]} steps */
  const median = (column, steps) => steps.map((i) => column[i] ?? 0).sort((a, b) => a - b)[Math.floor(steps.length / 2)];
  return [...bands.values()]
    .map((steps) => ({ atOnce: median(atOnce, steps), answers: median(answers, steps) }))
    .sort((one, other) => one.atOnce - other.atOnce);
}
