// Sends a batch to an actor that computes, behind a router, on the cluster of the script `cluster`, in about four minutes:
//   ./cluster start FOLDER && ./cluster run FOLDER node batch.js
// Run `./swell classpath` first, which builds Swell. It needs helm, and installs the chart with batch-values.yaml.
// It fails if a job is lost, if the pool does not grow to its maximum and share the jobs, or if the added pods stay.
import { execFile, spawn } from "node:child_process";
import { cpSync, mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const run = promisify(execFile);
const folder = process.env.CLUSTER_FOLDER;
if (!folder) {
  throw new Error("start it with: cluster run FOLDER node batch.js");
}
const here = dirname(fileURLToPath(import.meta.url));
const root = join(here, "../../..");
const files = join(folder, "batch");
/** The first pod alone would need two minutes. */
const [JOBS, CPU_MILLIS] = [300, 200];
/** As in batch-values.yaml. */
const [POD_CPU, FEWEST_PODS, MOST_PODS] = [0.5, 1, 3];
/** The default keep-empty is at most a minute. Then the pods are emptied and removed, one after another. */
const LONGEST_RETURN_SECONDS = 120;

const proxy = spawn("kubectl", ["proxy", "--port", "8001"], { stdio: "ignore" });
process.on("exit", () => proxy.kill());
let began = Date.now();

function seconds() {
  return (Date.now() - began) / 1000;
}

function say(text) {
  console.log(`${seconds().toFixed(0).padStart(4)} s  ${text}`);
}

async function pods(component) {
  const url = `http://127.0.0.1:8001/api/v1/namespaces/default/pods?labelSelector=app.kubernetes.io/component=${component}`;
  return JSON.parse(await (await fetch(url)).text()).items;
}

async function install() {
  mkdirSync(join(files, "app"), { recursive: true });
  const jars = (await run(join(root, "swell"), ["classpath"])).stdout.trim();
  cpSync(dirname(jars), join(files, "app"), { recursive: true, dereference: true });
  await run("javac", ["-proc:none", "-cp", jars, "-d", join(files, "app"), join(here, "Batch.java")]);
  const image = join(files, "image.tar");
  await run(join(here, "image"), [image, "registry.example/batch:1", join(files, "app"), "java", "-cp", "/opt/app:/opt/app/*", "Batch"]);
  await run(join(here, "cluster"), ["load", `${folder}`, image]);
  await run("helm", ["install", "batch", join(root, "deploy/helm/swell"), "-f", join(here, "batch-values.yaml"), "--wait"]);
}

/** The pod that did each job. The controller's pod sends them, and runs none. */
async function send(jobs) {
  const sender = (await pods("controller"))[0].status.podIP;
  return (await (await fetch(`http://${sender}:8080/${jobs}/${CPU_MILLIS}`, { method: "POST" })).text()).split("\n");
}

/** Follows the pool's pods, from their creation to their end, until there are as few as before the batch. */
async function watch(batch) {
  const seen = { most: 0, podSeconds: 0, last: "" };
  for (let before = 0; ; await sleep(500)) {
    const all = await pods("node");
    const ready = all.filter((pod) => pod.status.containerStatuses?.[0].ready).length;
    const now = seconds();
    seen.podSeconds += (all.length - FEWEST_PODS) * (now - before);
    seen.most = Math.max(seen.most, all.length);
    before = now;
    const state = `${all.length} pods, ${ready} ready`;
    if (state !== seen.last) {
      say((seen.last = state));
    }
    if (all.length === FEWEST_PODS ? now > batch.seconds : now > batch.seconds + LONGEST_RETURN_SECONDS) {
      return { ...seen, left: all.length };
    }
  }
}

await install();
say(`installed; a first job ran on ${await send(1)}`);

began = Date.now();
const batch = { seconds: Infinity };
const watched = watch(batch);
const answers = await send(JOBS);
batch.seconds = seconds();
const workers = [...new Set(answers)];
const alone = (JOBS * CPU_MILLIS) / 1000 / POD_CPU;
say(`${JOBS} jobs, for which one pod needs ${alone} s: ${workers.map((pod) => `${answers.filter((it) => it === pod).length} ${pod}`).join(", ")}`);
const { most, left, podSeconds } = await watched;
say(`${left} pods ${(seconds() - batch.seconds).toFixed(0)} s after the last job; the added pods ran for ${podSeconds.toFixed(0)} s in all`);

const faults = [
  workers.includes("lost") && "jobs were lost",
  most !== MOST_PODS && `the pool grew to ${most} pods`,
  workers.length < MOST_PODS && "a pod got no job",
  batch.seconds >= alone && "the batch was no quicker than on one pod",
  left !== FEWEST_PODS && "the added pods stay",
].filter(Boolean);
say(faults.join("; ") || "the batch got its pods, and gave them back");
process.exit(faults.length === 0 ? 0 : 1);
