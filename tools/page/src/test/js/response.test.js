import assert from "node:assert/strict";
import { test } from "node:test";
import { curve, responses } from "../../main/resources/io/swell/node/page/response.js";

/** Steps of 20 s, each as arrivals and failures per second, waiting and running requests. @param {(number[] | null)[]} steps */
function history(steps) {
  /** @param {number} place */
  const column = (place) => steps.map((step) => step && (step[place] ?? 0));
  const none = column(9);
  const at = steps.map((_, i) => 20 * i);
  const load = { arrivals: column(0), failures: column(1), queued: column(2), working: column(3) };
  return { at, until: 20 * steps.length, ...load, late: none, rejections: none, target: none, running: none, starting: none, draining: none };
}

test("divides the response time into waiting and work", () => {
  const { answers, waiting, working } = responses(history([[80, 0, 96, 4], [80, 0, 0, 100], [100, 20, 0, 100]]));

  assert.deepEqual(answers, [80, 80, 80]);
  assert.deepEqual(waiting, [1.2, 0, 0]);
  assert.deepEqual(working, [0.05, 1.25, 1]);
});

test("requests that pile up are no answers", () => {
  assert.equal(responses(history([[100, 0, 0, 5], [100, 0, 400, 5], [100, 0, 800, 5]])).answers[1], 80);
});

test("has no value without a controller or without requests", () => {
  assert.deepEqual(responses(history([null, [0, 0, 0, 0]])).working, [null, null]);
});

test("the curve has one point for similar times, and ignores an odd one", () => {
  assert.deepEqual(curve({ atOnce: [90, 4, null, 91, 92], answers: [80, 78, null, 300, 79] }), [
    { atOnce: 4, answers: 78 },
    { atOnce: 91, answers: 80 },
  ]);
});
