import assert from "node:assert/strict";
import { test } from "node:test";
import { clock, duration, minute, number, percent, plural, unbroken } from "../../main/resources/io/swell/node/page/format.js";

test("larger numbers have fewer decimals", () => {
  assert.deepEqual([0, 0.126, 1.26, -1.26, 99.94, 1234.6].map(number), ["0", "0.13", "1.3", "-1.3", "99.9", "1,235"]);
});

test("an unknown, a zero and a tiny share look different", () => {
  assert.deepEqual([null, undefined, 0, 0.0004, 0.0123, 0.456].map(percent), ["–", "–", "0 %", "< 0.1 %", "1.2 %", "46 %"]);
});

test("a duration has the unit that suits it", () => {
  assert.deepEqual([-1, 0, 0.0004, 0.25, 1.26, 89].map(duration), ["0 ms", "0 ms", "< 1 ms", "250 ms", "1.3 s", "89 s"]);
  assert.deepEqual([90, 5399, 5400, 172_799, 172_800].map(duration), ["2 min", "90 min", "2 h", "48 h", "2 days"]);
});

test("times are local, and the hour after midnight is 00", () => {
  const seconds = new Date(2025, 0, 15, 0, 7, 9).getTime() / 1000;
  assert.equal(clock(seconds), "00:07:09");
  assert.equal(minute(seconds), "00:07");
});

test("no line breaks between a number and its unit", () => {
  assert.equal(unbroken("4 slots in 12 s; 1.0 % may"), "4 slots in 12\u00a0s; 1.0\u00a0% may");
});

test("only one is singular", () => {
  assert.deepEqual([0, 1, 2000].map((count) => plural(count, "replica")), ["0 replicas", "1 replica", "2,000 replicas"]);
  assert.equal(plural(2, "process", "processes"), "2 processes");
});
