// Follows docs/start/cluster-on-kubernetes.md with examples/sharded-cluster, on the cluster of the script `cluster`, in about half an hour:
//   ./cluster start FOLDER && ./cluster run FOLDER node carts.js [JAVA_OPTION]...
// Build the example first, as its README says. A first install with Swell must serve, and is deleted. Then the example changes to Swell,
// which scales a wave, and a rollout follows. After the way back, the same load and changes of pods are repeated without Swell.
// It fails if a message to a pricer is lost with Swell, or more calls fail than without.
import { execFile, spawn } from "node:child_process";
import { appendFileSync, cpSync, readFileSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const run = promisify(execFile);
const folder = process.env.CLUSTER_FOLDER;
if (!folder) {
  throw new Error("start it with: cluster run FOLDER node carts.js");
}
const here = dirname(fileURLToPath(import.meta.url));
const example = join(here, "../../../examples/sharded-cluster");
const files = join(folder, "carts");
/** Calls a second. A pod's pricer answers 5. */
const [QUIET, WAVE] = [4, 15];
const FEWEST_PODS = 3;
/** Longer than a cart waits for a price. */
const SETTLING_MILLIS = 22_000;
/** The control shortens longer times without a change, in which Swell only waits before it removes pods. */
const LONGEST_GAP_MILLIS = 150_000;

const began = Date.now();
const children = [spawn("kubectl", ["proxy", "--port", "8001"], { stdio: "ignore" })];
process.on("exit", () => children.forEach((child) => child.kill()));
const followed = new Set();
let rate = QUIET;
let tally = { calls: 0, failed: 0, lost: 0 };

function say(text) {
  console.log(`${String(Math.round((Date.now() - began) / 1000)).padStart(4)} s  ${text}`);
}

function kubectl(words) {
  say(`kubectl ${words}`);
  return run("kubectl", words.split(" "), { cwd: files });
}

async function api(group, resource) {
  return JSON.parse(await (await fetch(`http://127.0.0.1:8001/${group}/namespaces/default/${resource}`)).text());
}

/** Keeps a pod's log beyond its end, and counts the prices that its carts have missed. */
function follow(pod) {
  followed.add(pod);
  const logs = spawn("kubectl", ["logs", "--follow", pod]);
  children.push(logs);
  createInterface(logs.stdout).on("line", (line) => {
    appendFileSync(join(files, `${pod}.log`), `${line}\n`);
    tally.lost += Number(line.match(/No price for (\d+)/)?.[1] ?? 0);
  });
}

/** The Deployment's count, and whether it has just so many pods, all ready and of its latest template. */
async function observe() {
  const { metadata, spec, status } = await api("apis/apps/v1", "deployments/carts");
  const { items } = await api("api/v1", "pods");
  for (const pod of items) {
    const container = pod.status.containerStatuses?.[0];
    if (container?.restartCount > 0) {
      throw new Error(`${pod.metadata.name} was restarted`);
    }
    if (container?.state.running && !followed.has(pod.metadata.name)) {
      follow(pod.metadata.name);
    }
  }
  const counts = [items.length, status.readyReplicas, status.updatedReplicas];
  return { pods: spec.replicas, isAtRest: status.observedGeneration === metadata.generation && counts.every((it) => it === spec.replicas) };
}

async function until(what, condition) {
  const from = Date.now();
  while (!condition(await observe())) {
    if (Date.now() - from > 900_000) {
      throw new Error(`timed out waiting for ${what}`);
    }
    await sleep(1000);
  }
}

function rest() {
  return until("the pods", (now) => now.isAtRest);
}

function fewestPods() {
  return until("the fewest pods", (now) => now.isAtRest && now.pods === FEWEST_PODS);
}

/** Each call has a connection of its own, so that the Service chooses its pod. Callers do not slow down. */
async function callForEver(host) {
  for (let number = 0, due = Date.now(); ; number++, due += 1000 / rate) {
    await sleep(Math.max(0, due - Date.now()));
    const own = tally;
    const fail = (why) => {
      own.failed++;
      say(`a call failed: ${why}`);
    };
    own.calls++;
    const call = request({ host, method: "POST", path: `/carts/${number % 200}/tea`, agent: false, timeout: 15_000 });
    call.on("response", (response) => response.resume().statusCode === 200 || fail(response.statusCode));
    call.on("timeout", () => call.destroy()).on("error", fail).end();
  }
}

async function step(name, action) {
  tally = { calls: 0, failed: 0, lost: 0 };
  await action();
  await rest();
  await sleep(SETTLING_MILLIS);
  say(`${name}: ${tally.calls} calls, ${tally.failed} failed; ${tally.lost} messages to pricers lost`);
  return tally;
}

/** Notes in `changes` when the load and the count of pods change. */
async function wave(changes) {
  const from = Date.now();
  const note = (pods) => {
    if (pods !== changes.at(-1)?.pods || rate !== changes.at(-1)?.rate) {
      changes.push({ millis: Date.now() - from, pods, rate });
      say(`${rate} calls a second, ${pods} pods`);
    }
    return pods;
  };
  rate = WAVE;
  await until("more pods", (now) => note(now.pods) > FEWEST_PODS && now.isAtRest && Date.now() - from > 60_000);
  rate = QUIET;
  await until("their removal", (now) => note(now.pods) === FEWEST_PODS);
}

async function repeat(changes) {
  let due = Date.now();
  for (const [i, change] of changes.entries()) {
    due += Math.min(LONGEST_GAP_MILLIS, change.millis - (changes[i - 1]?.millis ?? 0));
    await until("the next change", () => Date.now() >= due);
    rate = change.rate;
    await kubectl(`scale deployment carts --replicas ${change.pods}`);
  }
}

/** Differs from the example so that five pods fit on one machine: they request less, and their pricers sleep and each reserve a pod. */
async function prepare() {
  cpSync(join(example, "kubernetes"), join(files, "kubernetes"), { recursive: true });
  const manifest = join(files, "kubernetes/before/carts.yaml");
  writeFileSync(manifest, readFileSync(manifest, "utf8").replace("cpu: 1500m, memory: 1Gi", "cpu: 250m, memory: 400Mi"));
  const image = join(files, "image.tar");
  const scaling = ["min-replicas=3", "max-replicas=5", "share-when-quiet=false"].map((it) => `-Dswell.deployments.pricers.autoscaling.${it}`);
  const java = ["java", "-Dcarts.pricers-sleep=true", ...scaling, ...process.argv.slice(2), "-cp", "/opt/app/classes:/opt/app/dependency/*", "com.example.carts.Carts"];
  await run(join(here, "image"), [image, "registry.example/carts:1", join(example, "target"), ...java]);
  await run(join(here, "cluster"), ["load", `${folder}`, image]);
}

async function serviceAddress() {
  return (await api("api/v1", "services/carts")).spec.clusterIP;
}

/** The manifest has no count, so Kubernetes starts one pod. */
async function firstInstall() {
  await kubectl("apply -k kubernetes/swell");
  await fewestPods();
  const response = await fetch(`http://${await serviceAddress()}/carts/1/tea`, { method: "POST" });
  const answer = `${response.status} ${(await response.text()).trim()}`;
  if (!response.ok) {
    throw new Error(`a first install answers ${answer}`);
  }
  say(`a first install has ${FEWEST_PODS} pods, and answers ${answer}`);
  await kubectl("delete -k kubernetes/swell --cascade=foreground");
}

await prepare();
await firstInstall();
await kubectl("apply -k kubernetes/before");
await rest();
callForEver(await serviceAddress());
// The first calls place the shards, in JVMs that are cold. No step of the control has that.
await step("the start without Swell", rest);
const changeOver = await step("the change to Swell", async () => {
  await kubectl("annotate deployment carts kubectl.kubernetes.io/last-applied-configuration-");
  await kubectl("apply -k kubernetes/swell");
  await fewestPods();
});
const changes = [];
const rollOut = () => kubectl("rollout restart deployment carts");
const swell = [await step("a wave with Swell", () => wave(changes)), await step("a rollout with Swell", rollOut)];
await step("the way back", async () => {
  await kubectl("delete -f kubernetes/swell/rights.yaml");
  await kubectl("apply -k kubernetes/before");
});
const control = [await step("that wave without Swell", () => repeat(changes)), await step("a rollout without Swell", rollOut)];
control.push(await step("another, for the change to Swell", rollOut));
const sum = (steps, count) => steps.reduce((all, each) => all + each[count], 0);
// In the change to Swell, the group routers of old pods lose messages too. So only its calls count.
const failed = sum([changeOver, ...swell], "failed");
say(`with Swell ${sum(swell, "lost")} messages lost and ${failed} calls failed; without ${sum(control, "lost")} and ${sum(control, "failed")}`);
process.exit(sum(swell, "lost") === 0 && failed <= sum(control, "failed") ? 0 : 1);
