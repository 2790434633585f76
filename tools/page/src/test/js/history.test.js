import assert from "node:assert/strict";
import { test } from "node:test";
import { playedAt, targets, thinned, waitsAt, withGaps, withinSlots, withoutZeros } from "../../main/resources/io/swell/node/page/history.js";

const COLUMNS = ["arrivals", "late", "failures", "rejections", "queued", "working", "target", "running", "starting", "draining"];

/** A history with the same values in all columns. @param {number[]} at @param {number} until @param {(number | null)[]} values */
const history = (at, until, values) => ({ at, until, ...Object.fromEntries(COLUMNS.map((name) => [name, values])) });

/** @param {number} seconds since 1970 */
const iso = (seconds) => new Date(seconds * 1000).toISOString();

test("short steps are joined to the mean of their known values", () => {
  const fine = history([0, 2, 4, 6, 8, 10], 12, [1, 3, null, 5, null, null]);
  assert.deepEqual(thinned(fine, 800), history([0, 4, 8], 12, [2, 5, null]));
});

test("steps before the shown time are left out, except one that reaches into it", () => {
  assert.deepEqual(thinned(history([0, 20, 40, 60], 80, [1, 2, 3, 4]), 30), history([40, 60], 80, [3, 4]));
});

test("a step in which the target changed shows the last decision", () => {
  const changes = [[21, 3], [29, 4], [35, 9], [47, 6]].map(([at, after]) => ({ at: iso(at), after }));
  assert.deepEqual(targets(history([10, 20, 30, 40], 50, [2, 2.9, null, 4.6]), changes), [2, 4, null, 6]);
});

test("the target does not dip where its samples lag behind a decision", () => {
  assert.deepEqual(targets(history([10, 20, 30, 40], 50, [1, 1, 2, 3]), [{ at: iso(29), after: 3 }]), [1, 3, 3, 3]);
});

test("zeros are drawn only beside other values", () => {
  assert.deepEqual(withoutZeros([0, 0, 3, 0, 0, null]), [null, 0, 3, 0, null, null]);
});

test("waits hold within their step, and the latest ones for 20 s more", () => {
  const [first, last] = [100, 130].map((at) => ({ at: iso(at), seconds: 10 }));
  const found = [99, 100, 110, 130, 159, 160].map((time) => waitsAt([first, last], time));
  assert.deepEqual(found, [undefined, first, undefined, last, last, undefined]);
  assert.equal(waitsAt([], 100), undefined);
});

test("a replay has replicas from its first step to 20 s after its last", () => {
  const played = { at: [100, 110, 120], changed: { replicas: [1, 2, 3] } };
  assert.deepEqual([99, 100, 119, 120, 139, 140].map((time) => playedAt(played, time)), [null, 1, 2, 3, 3, null]);
  assert.equal(playedAt(null, 100), null);
});

test("requests beyond the slots of running and draining replicas count as waiting", () => {
  const burst = { ...history([0, 2, 4], 6, [1, 1, null]), working: [9, 27, null] };
  assert.deepEqual(withinSlots(burst, 6), { ...burst, working: [9, 12, null], queued: [1, 16, null] });
  assert.deepEqual(withinSlots(burst, 0), burst);
});

test("the plot of a verdict is interrupted only where steps are missing", () => {
  const [first, second, last] = [0, 10_000, 50_000].map((at) => ({ at, seconds: 10 }));

  const { at, steps } = withGaps([first, second, last]);

  assert.deepEqual(at.map(Math.round), [0, 10, 10, 20, 20, 50, 60]);
  assert.deepEqual(steps, [first, first, second, second, null, last, last]);
});
