import assert from "node:assert/strict";
import { test } from "node:test";
import { proposal } from "../../main/resources/io/swell/node/page/what-if.js";

test("proposes half of a duration", () => {
  assert.deepEqual(["30s", "5m", "1s"].map((now) => proposal("upscale-delay", now)), ["15s", "2.5m", "500ms"]);
});

test("proposes one more of a number, and twice the maximum", () => {
  assert.equal(proposal("min-replicas", "4"), "5");
  assert.equal(proposal("max-replicas", "4"), "8");
});

test("proposes a wait if none is set, and nothing for a name", () => {
  assert.equal(proposal("slo.wait", ""), "500ms");
  assert.equal(proposal("policy", "adaptive"), "");
});
