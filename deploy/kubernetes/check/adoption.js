// Takes examples/beside-an-hpa through the steps of docs/integrate/beside-an-hpa.md and back, under load, in about 35 minutes:
//   (cd ../../../examples/beside-an-hpa && mvn compile dependency:copy-dependencies) && ../../../swell --version && npm ci
//   ./cluster start FOLDER && ./cluster run FOLDER node adoption.js [STEP]...
// With `compare` as the only step, it plays one wave under the HPA while Swell advises, and one under Swell. That takes 35 minutes on an
// idle machine. Either way it fails if a request fails, or a container is restarted. The step `keda` can take the place of `feed`,
// before `follow` and `safetyNet`.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { get } from "node:http";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath, URL } from "node:url";
import { promisify } from "node:util";
import { parseAllDocuments } from "yaml";
import { REGISTRATION, serveMetrics } from "./metrics-api.js";

const run = promisify(execFile);
const folder = process.env.CLUSTER_FOLDER ?? assert.fail("start it with: cluster run FOLDER node adoption.js");
const here = dirname(fileURLToPath(import.meta.url));
const root = join(here, "../../..");
const example = join(root, "examples/beside-an-hpa");

const FEWEST_PODS = 2;
/** On two CPUs, more pods that start together slow all others down, which makes both autoscalers add still more. */
const MOST_PODS = 5;
const WORK_MILLIS = 500;
const SLO_MILLIS = 500;
/** Of each pod. With fewer, a lighter load fills the pods, as a busy machine needs. */
const CONNECTIONS = Number(process.env.CONNECTIONS ?? 10);
/** Requests a second. */
const POD_RATE = (CONNECTIONS * 1000) / WORK_MILLIS;
const BASE_RATE = 0.6 * POD_RATE;
const PEAK_RATE = 3 * POD_RATE;
/** Of requests that only compute. It takes a pod beyond its request of CPU. */
const BUSY_CPU_RATE = 30;
/** The load rises and falls. The rest of the time is for the pods to go, for which the HPA waits five minutes. */
const CREST_SECONDS = 420;
const WAVE_SECONDS = 720;

const began = Date.now();
const total = { requests: 0, late: 0, failed: 0 };
let rate = BASE_RATE;
let page = "/offers";
let wanted = gauge;
let hidesNumber = false;
let lastCounts = "";
let service = "";

function say(text) {
  console.log(`${String(Math.round((Date.now() - began) / 1000)).padStart(4)} s  ${text}`);
}

async function kubectl(...words) {
  return (await run("kubectl", ["-n", "shop", ...words])).stdout;
}

async function read(url, headers = {}) {
  return (await fetch(url, { headers, signal: AbortSignal.timeout(10_000) })).text();
}

async function api(group, resource) {
  return JSON.parse(await read(`http://127.0.0.1:8001/${group}/namespaces/shop/${resource}`));
}

/** Including those that start or end, since they are paid for. */
async function pods() {
  const { items } = await api("api/v1", "pods?labelSelector=app=shop");
  for (const pod of items) {
    assert.ok(!pod.status.containerStatuses?.[0].restartCount, `pod ${pod.metadata.name} was restarted`);
  }
  return items;
}

async function replicas() {
  return (await api("apis/apps/v1", "deployments/shop")).spec.replicas;
}

/** The highest value in the application's own metrics; undefined if no pod has one. */
async function metric(name) {
  const addresses = (await oldestFirst()).map((pod) => pod.status.podIP).filter(Boolean);
  const texts = await Promise.all(addresses.map((address) => read(`http://${address}:8080/actuator/prometheus`).catch(() => "")));
  const values = [...texts.join("\n").matchAll(new RegExp(`^${name}(?:\\{.*\\})? (\\d\\S*)$`, "gm"))].map((line) => Number(line[1]));
  return values.length === 0 ? undefined : Math.max(...values);
}

function gauge() {
  return metric("swell_nodes_wanted");
}

/** Swell's number and the HPA's. Prints each change. */
async function counts() {
  const [number, count] = await Promise.all([wanted(), replicas()]);
  const text = `  Swell's number is ${number ?? "missing"}, and the HPA has set ${count}`;
  if (text !== lastCounts) {
    say(`${text}; the gauge is ${(await gauge()) ?? "missing"}`);
  }
  lastCounts = text;
  return [number, count];
}

async function oldestFirst() {
  const staying = (await pods()).filter((pod) => !pod.metadata.deletionTimestamp);
  return staying.sort((one, other) => one.metadata.creationTimestamp.localeCompare(other.metadata.creationTimestamp));
}

/** Asks the management endpoint of the oldest pod. */
async function swell(path) {
  const [oldest] = await oldestFirst();
  return JSON.parse(await kubectl("exec", oldest.metadata.name, "-c", "shop", "--", "wget", "-qO-", `http://127.0.0.1:25580${path}`));
}

async function pool() {
  return (await swell("/deployments").catch(() => ({}))).nodes?.pools[0];
}

async function verdict() {
  return (await swell("/deployments/shop")).server.verdict;
}

/** Returns the seconds that it took. */
async function until(what, condition) {
  const from = Date.now();
  while (!(await condition())) {
    assert.ok(Date.now() - from < 900_000, `timed out waiting for ${what}`);
    await sleep(2000);
  }
  return Math.round((Date.now() - from) / 1000);
}

function atRest() {
  return until("the fewest pods", async () => (await pods()).length === FEWEST_PODS);
}

async function rolledOut() {
  await kubectl("rollout", "status", "deployment", "shop", "--timeout", "10m");
  await until("old pods to end", async () => (await pods()).every((pod) => !pod.metadata.deletionTimestamp));
}

async function apply(step) {
  await kubectl("apply", "-k", join(example, "kubernetes", step));
  await rolledOut();
}

function create(...items) {
  const file = join(folder, "objects.json");
  writeFileSync(file, JSON.stringify({ apiVersion: "v1", kind: "List", items }));
  return kubectl("apply", "-f", file);
}

function patchHpa(spec) {
  return kubectl("patch", "hpa", "shop", "--type", "merge", "-p", JSON.stringify({ spec }));
}

/** Removes surplus pods without the HPA's delay. */
async function shrink() {
  await patchHpa({ minReplicas: FEWEST_PODS, maxReplicas: FEWEST_PODS });
  await atRest();
}

function helm(...words) {
  const chart = [join(root, "deploy/helm/swell"), "-f", join(example, "kubernetes/control/values.yaml")];
  return run("helm", ["upgrade", "--install", "shop-swell", ...chart, "-n", "shop", "--set", `image=registry.example/swell:1,pools.general.maxNodes=${MOST_PODS}`, "--wait", ...words]);
}

/** Each request has a connection of its own, so the Service picks a pod for each. Nothing is repeated. */
async function request(...tallies) {
  const from = Date.now();
  const outcome = await new Promise((resolve) => {
    const options = { agent: false, signal: AbortSignal.timeout(60_000) };
    get(service + page, options, (response) => response.resume().on("error", resolve).on("end", () => resolve(response.statusCode))).on("error", resolve);
  });
  for (const tally of tallies) {
    tally.requests++;
    tally.late += Number(Date.now() - from > WORK_MILLIS + SLO_MILLIS);
    tally.failed += Number(outcome !== 200);
  }
  if (outcome !== 200) {
    say(`a request failed: ${outcome}`);
  }
}

/** Sends `rate` requests a second for ever. */
async function sendLoad() {
  service = `http://${(await api("api/v1", "services/shop")).spec.clusterIP}`;
  await until("the Service", () => read(`${service}/offers`).catch(() => false));
  for (let due = Date.now(); ; due += 1000 / (rate || BASE_RATE)) {
    await sleep(Math.max(0, due - Date.now()));
    if (rate > 0) {
      request(total);
    }
  }
}

/** The seconds at which the requests of a wave arrive: at random, and the same in each wave. */
function arrivals() {
  const seconds = [];
  for (let second = 0, seed = 1; second < WAVE_SECONDS; ) {
    seconds.push(second);
    seed = (seed * 48271) % 2147483647; // Park and Miller's generator
    const height = Math.sin(Math.PI * Math.min(1, second / CREST_SECONDS)) ** 2;
    second -= Math.log(seed / 2147483647) / (BASE_RATE + height * (PEAK_RATE - BASE_RATE));
  }
  return seconds;
}

/** The CPU use of a pod that gets so many requests a second. The others get none meanwhile, so that Swell sees no wave. */
async function cpuAt(podRate) {
  const { metadata, status } = (await oldestFirst()).at(-1);
  const allPods = service;
  [service, rate] = [`http://${status.podIP}:8080`, podRate];
  await sleep(30_000);
  const first = uses.get(metadata.name);
  await sleep(45_000);
  const last = uses.get(metadata.name);
  [service, rate] = [allPods, BASE_RATE];
  return `${Math.round((1e6 * (last.seconds - first.seconds)) / (last.millis - first.millis))}m`;
}

/** The HPA aims at the CPU use of a pod with 70 % of its connections busy, as a team would find it in a load test. */
async function tuneHpa() {
  await shrink();
  const averageValue = await cpuAt(0.7 * POD_RATE);
  say(`the HPA's target is ${averageValue} of CPU`);
  const containerResource = { name: "cpu", container: "shop", target: { type: "AverageValue", averageValue } };
  const { apiVersion, kind, spec } = await api("apis/autoscaling/v2", "horizontalpodautoscalers/shop");
  await kubectl("delete", "hpa", "shop"); // a new one remembers no earlier load
  await create({ apiVersion, kind, metadata: { name: "shop" }, spec: { ...spec, maxReplicas: MOST_PODS, metrics: [{ type: "ContainerResource", containerResource }] } });
}

function percent(part, whole) {
  return `${((100 * part) / whole).toFixed(2)} %`;
}

async function wave(scaler) {
  const tally = { requests: 0, late: 0, failed: 0 };
  const from = Date.now();
  rate = 0;
  const answers = arrivals().map((second) => sleep(second * 1000).then(() => request(tally, total)));
  const sizes = [];
  for (let second = 2; second <= WAVE_SECONDS; second += 2) {
    await sleep(Math.max(0, from + second * 1000 - Date.now()));
    sizes.push((await pods()).length);
    if (second % 30 === 0) {
      say(`  ${second} s into the wave: ${sizes.at(-1)} pods, ${tally.late} late`);
    }
  }
  rate = BASE_RATE;
  await Promise.all(answers);
  const minutes = sizes.reduce((sum, count) => sum + count) / 30;
  say(`${scaler}: ${minutes.toFixed(1)} pod-minutes, at most ${Math.max(...sizes)} pods, ${percent(tally.late, tally.requests)} of ${tally.requests} late`);
}

async function loadImage(name, files, ...entrypoint) {
  const content = join(folder, "image");
  rmSync(content, { recursive: true, force: true });
  mkdirSync(content);
  Object.entries(files).forEach(([path, source]) => cpSync(source, join(content, path), { recursive: true, dereference: true }));
  await run(join(here, "image"), [`${content}.tar`, name, content, ...entrypoint]);
  await run(join(here, "cluster"), ["load", folder, `${content}.tar`]);
}

const steps = {
  async images() {
    await loadImage("docker.io/library/busybox:1.37", {}, "sh");
    const shop = { classes: join(example, "target/classes"), lib: join(example, "target/dependency") };
    await loadImage("registry.example/shop:1", shop, "java", `-Dspring.datasource.hikari.maximum-pool-size=${CONNECTIONS}`, "-cp", "/opt/app/classes:/opt/app/lib/*", "com.example.shop.ShopApplication");
    await loadImage("registry.example/swell:1", { swell: join(root, "swell"), lib: join(root, "tools/cli/target/app/current") }, "/opt/app/swell");
  },

  async plain() {
    await apply("off");
    await until("the HPA's minimum", async () => (await replicas()) >= FEWEST_PODS);
    await rolledOut();
  },

  async measure() {
    await apply("measure");
    await until("waits in the application's metrics", () => metric("swell_request_wait_seconds_count"));
    assert.notEqual(await metric("swell_requests_late_total"), undefined);
  },

  async advise() {
    const tls = join(folder, "tls");
    if (!existsSync(tls)) {
      await run(join(root, "deploy/certificates"), [tls]);
      await kubectl("create", "secret", "generic", "shop-tls", ...["ca.crt", "tls.crt", "tls.key"].map((name) => `--from-file=${join(tls, name)}`));
    }
    await apply("advise");
    await until("one cluster", async () => (await metric("swell_nodes")) === (await pods()).length);
    assert.deepEqual((await swell("/findings")).findings, []);
  },

  async advisedWave() {
    await tuneHpa();
    const first = await verdict();
    await wave("HPA, while Swell advises");
    const last = await verdict();
    const grown = (key) => last.totals[key] - first.totals[key];
    const figures = (seconds, late) => `${(grown(seconds) / 60).toFixed(1)} pod-minutes, ${percent(grown(late), grown("requests"))} late`;
    say(`the verdict saw ${figures("ranNodeSeconds", "late")}, and predicts for Swell ${figures("swellNodeSeconds", "swellLate")}`);
    say(last.sentence);
  },

  /** The example's HPA, which reads the gauge. */
  async feed() {
    await apply("feed");
    await patchHpa({ maxReplicas: MOST_PODS });
  },

  /** The same HPA, with the number read as the example's ScaledObject tells KEDA to. */
  async keda() {
    const token = randomBytes(32).toString("hex");
    const objects = parseAllDocuments(await kubectl("kustomize", join(example, "kubernetes/keda"))).map((it) => it.toJS());
    const secret = { apiVersion: "v1", kind: "Secret", metadata: { name: "shop-advice" }, stringData: { token, tokens: `viewer keda ${token}` } };
    await create(secret, ...objects.filter((it) => !it.apiVersion.startsWith("keda.sh")));
    await kubectl("apply", "-f", join(example, "kubernetes/feed/hpa.yaml"));
    await patchHpa({ maxReplicas: MOST_PODS });
    await rolledOut();

    const trigger = objects.find((it) => it.kind === "ScaledObject").spec.triggers[0].metadata;
    const url = new URL(trigger.url);
    url.hostname = (await api("api/v1", `services/${url.hostname.split(".")[0]}`)).spec.clusterIP; // this cluster has no DNS
    const headers = { Authorization: `Bearer ${token}` };
    wanted = async () => JSON.parse(await read(url, headers).catch(() => "{}"))[trigger.valueLocation];
    await until("Swell's number", wanted);
    assert.equal((await fetch(url)).status, 401);
    assert.equal((await fetch(new URL("pause", url), { method: "POST", headers })).status, 403);
  },

  /** A wave with a rollout at its crest. The requests wait for connections, so the CPU stays below the HPA's target. */
  async follow() {
    const isFollowed = (isExpected) => async () => {
      const [number, count] = await counts();
      return isExpected(number) && count === number;
    };
    await until("the fewest pods", isFollowed((number) => number === FEWEST_PODS));
    rate = 0.95 * POD_RATE * FEWEST_PODS;
    say(`the HPA follows Swell's number up after ${await until("more pods", isFollowed((number) => number > FEWEST_PODS))} s`);
    await rolledOut();
    await kubectl("rollout", "restart", "deployment", "shop");
    const rollout = rolledOut().then(() => true);
    const seconds = await until("the rollout", async () => {
      assert.ok((await counts())[1] > FEWEST_PODS, "the rollout took away pods that the load needs");
      return Promise.race([rollout, false]);
    });
    say(`the rollout takes ${seconds} s`);
    rate = BASE_RATE;
    say(`Swell's number falls after ${await until("a lower number", async () => (await counts())[0] === FEWEST_PODS)} s`);
    say(`the HPA follows it down after ${await until("fewer pods", isFollowed((number) => number === FEWEST_PODS))} s`);
    await atRest();
  },

  /** Without Swell's number, the HPA adds pods by CPU, and removes none. */
  async safetyNet() {
    hidesNumber = true;
    const before = await replicas();
    [page, rate] = ["/about", BUSY_CPU_RATE * before];
    say(`without the number, the CPU adds a pod after ${await until("a pod", async () => (await replicas()) > before)} s`);
    [page, rate] = ["/offers", BASE_RATE];
    await sleep(120_000); // the HPA's window, and the age of its metrics
    assert.ok((await replicas()) > before, "the HPA took a missing number for 0");
    hidesNumber = false;
  },

  /** Most pods go at once, and then the controller's pod is replaced. */
  async losses() {
    await patchHpa({ minReplicas: 5, maxReplicas: 5 });
    await until("five members", async () => (await metric("swell_nodes")) === 5);
    await rolledOut();
    const { seconds } = (await verdict()).totals;
    await patchHpa({ minReplicas: FEWEST_PODS, maxReplicas: FEWEST_PODS });
    await until("the HPA", async () => (await replicas()) === FEWEST_PODS);
    say(`three of five pods end within ${await atRest()} s, with their preStop of 5 s`);
    await kubectl("rollout", "restart", "deployment", "shop");
    await rolledOut();
    say(`a controller runs ${await until("a controller", async () => (await metric("swell_nodes")) === FEWEST_PODS)} s after a rollout`);
    await until("the verdict", verdict);
    assert.ok((await verdict()).totals.seconds >= seconds, "the rollout lost the verdict");
  },

  /** As on a machine that has died, most pods are silent and stay listed as terminating. One of them had the controller. */
  async deadPods() {
    await patchHpa({ minReplicas: 3, maxReplicas: 3 });
    await until("three members", async () => (await metric("swell_nodes")) === 3);
    await rolledOut();
    const dead = (await oldestFirst()).slice(0, 2);
    const containers = dead.map((pod) => pod.status.containerStatuses[0].containerID.split("//")[1]);
    const send = (signal) => Promise.all(containers.map((id) => run("ctr", ["-a", join(folder, "containerd.sock"), "-n", "k8s.io", "tasks", "kill", "-s", signal, id])));
    await kubectl("delete", "pods", ...dead.map((pod) => pod.metadata.name), "--grace-period", "1000", "--wait=false");
    await sleep(3500); // their requests end, within their preStop
    await send("SIGSTOP");
    say(`two of three pods are silent: the gauge is back after ${await until("the gauge", gauge)} s`);
    await send("SIGKILL");
    await rolledOut();
    await shrink();
  },

  async attach() {
    await helm();
    await apply("control");
    await until("the pool", pool);
    assert.deepEqual((await swell("/findings")).findings, []);
    await kubectl("delete", "hpa", "shop");
    await kubectl("scale", "deployment", "shop", "--replicas", "3");
    await until("Swell to go on advising", async () => (await pool())?.managedBy?.includes("recommend-only"));
    await rolledOut();
  },

  async control() {
    await helm("--set", "pools.general.control=true");
    await until("Swell to take over", async () => (await pool())?.managedBy === "");
    assert.equal(await replicas(), 3);
    assert.deepEqual((await pool()).troubles, []);
    say(`Swell begins with 3 pods, and has ${FEWEST_PODS} after ${await atRest()} s`);
  },

  async grow() {
    const before = await replicas();
    rate = 0.95 * POD_RATE * before;
    say(`Swell adds a pod after ${await until("a pod", async () => (await replicas()) > before)} s`);
    await rolledOut();
    rate = BASE_RATE;
  },

  async swellWave() {
    await wave("Swell, without its controller");
  },

  /** Predicts both waves from the requests, and from the time that the present pods took to start. Without a CPU time, the HPA aims at 70 % of the connections. */
  async simulate() {
    const readyAt = (pod) => pod.status.conditions.find(({ type }) => type === "Ready").lastTransitionTime;
    const starts = (await oldestFirst()).map((pod) => (Date.parse(readyAt(pod)) - Date.parse(pod.metadata.creationTimestamp)) / 1000);
    const start = `${Math.max(...starts)}s`;
    const [trace, config] = ["wave.csv", "shop.conf"].map((name) => join(folder, name));
    writeFileSync(trace, ["arrival_s,service_s", ...arrivals().map((second) => `${second},${WORK_MILLIS / 1000}`)].join("\n"));
    writeFileSync(
      config,
      `swell.deployments.shop { server = true, max-ongoing-requests = ${CONNECTIONS}, autoscaling { min-replicas = 2, max-replicas = ${MOST_PODS}, slo.wait = 500ms } }
       swell.node-pools.general { resources.cpu = 1, min-nodes = 2, max-nodes = ${MOST_PODS} }`,
    );
    const flags = `--balancer random --warm-replicas 2 --cold-start 1s --node-start ${start} --pod-start ${start}`;
    say(`simulate ${flags}\n${(await run(join(root, "swell"), ["simulate", "--config", config, "--trace", trace, ...flags.split(" ")])).stdout}`);
  },

  async back() {
    await kubectl("apply", "-f", join(example, "kubernetes/measure/hpa.yaml"));
    say(`Swell yields to the HPA after ${await until("Swell to yield", async () => (await pool())?.managedBy)} s`);
    await apply("off");
    await run("helm", ["uninstall", "shop-swell", "-n", "shop"]);
    await kubectl("delete", "pvc", "state-shop-swell-controller-0");
    assert.equal(await metric("swell_up"), undefined);
  },
};

const plans = {
  walk: "images plain measure advise feed follow safetyNet losses deadPods attach control grow back",
  // The second `plain` makes Swell forget the wave, for whose return it would keep pods.
  compare: "images plain advise advisedWave plain attach control swellWave simulate back",
};
const given = process.argv.slice(2).join(" ") || "walk";
const chosen = (plans[given] ?? given).split(" ");
chosen.forEach((name) => assert.ok(name in steps, `there is no step ${name}; the steps are: ${Object.keys(steps).join(" ")}`));
const proxy = spawn("kubectl", ["proxy", "--port", "8001"], { stdio: "ignore" });
process.on("exit", () => proxy.kill());
process.on("SIGTERM", () => process.exit(1));
await until("the API server", () => api("api/v1", "pods").catch(() => false));
const uses = serveMetrics({
  folder,
  pods,
  readKubelet: () => read("http://127.0.0.1:8001/api/v1/nodes/machine/proxy/metrics/resource").catch(() => ""),
  gauge: () => (hidesNumber ? undefined : wanted()),
});
await create({ apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } }, ...REGISTRATION);

let load;
for (const name of chosen) {
  if (name !== "images" && (await pods()).length > 0) {
    load ??= sendLoad();
  }
  await steps[name]();
  say(`${name} is done: ${(await pods()).length} pods, ${total.requests} requests so far, ${total.late} late, ${total.failed} failed`);
}
process.exit(total.failed === 0 ? 0 : 1);
