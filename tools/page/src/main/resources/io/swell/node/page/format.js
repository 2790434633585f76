// Numbers and times as people read them.

const whole = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const tenth = new Intl.NumberFormat("en", { maximumFractionDigits: 1 });
const hundredth = new Intl.NumberFormat("en", { maximumFractionDigits: 2 });

/** @param {number} value */
export function number(value) {
  return (Math.abs(value) >= 100 ? whole : Math.abs(value) >= 1 ? tenth : hundredth).format(value);
}

/** @param {number} value */
export function count(value) {
  return whole.format(value);
}

/** @param {number | null | undefined} share */
export function percent(share) {
  if (share === null || share === undefined) {
    return "–";
  }
  const value = share * 100;
  return (value > 0 && value < 0.1 ? "< 0.1" : (value >= 10 ? whole : tenth).format(value)) + " %";
}

/** @param {number} seconds */
export function duration(seconds) {
  if (seconds < 0.001) {
    return seconds <= 0 ? "0 ms" : "< 1 ms";
  }
  if (seconds < 1) {
    return whole.format(seconds * 1000) + " ms";
  }
  if (seconds < 90) {
    return (seconds < 10 ? tenth : whole).format(seconds) + " s";
  }
  if (seconds < 5400) {
    return whole.format(seconds / 60) + " min";
  }
  return seconds < 172_800 ? whole.format(seconds / 3600) + " h" : whole.format(seconds / 86_400) + " days";
}

const clockFormat = new Intl.DateTimeFormat("en", { hour: "2-digit", minute: "2-digit", second: "2-digit", hourCycle: "h23" });
const minuteFormat = new Intl.DateTimeFormat("en", { hour: "2-digit", minute: "2-digit", hourCycle: "h23" });

/** @param {number} seconds since 1970 */
export function clock(seconds) {
  return clockFormat.format(seconds * 1000);
}

const dayFormat = new Intl.DateTimeFormat("en", { month: "short", day: "numeric", hour: "2-digit", minute: "2-digit", hourCycle: "h23" });

/**
 * The same, with the date if it is not within 20 hours of now.
 *
 * @param {string} text as ISO-8601
 */
export function moment(text) {
  const millis = Date.parse(text);
  return (Math.abs(Date.now() - millis) < 20 * 3_600_000 ? clockFormat : dayFormat).format(millis);
}

/** @param {number} seconds since 1970 */
export function minute(seconds) {
  return minuteFormat.format(seconds * 1000);
}

/** @param {number} seconds since 1970 */
export function day(seconds) {
  return dayFormat.format(seconds * 1000);
}

/** @param {number} count @param {string} one @param {string} [many] */
export function plural(count, one, many = one + "s") {
  return whole.format(count) + " " + (count === 1 ? one : many);
}

/**
 * Keeps numbers and their units on one line.
 *
 * @param {string} text
 */
export function unbroken(text) {
  return text.replace(/(\d) (?=(ms|s|min|h)\b|%)/g, "$1\u00a0");
}
