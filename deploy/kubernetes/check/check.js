// Renders what `kubectl apply -k` would send, validates it against the published schemas, and checks that selectors, ports
// and volumes refer to existing objects. Needs kubectl, but no cluster.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseAllDocuments } from "yaml";

const here = dirname(fileURLToPath(import.meta.url));
const FOLDERS = ["", "prometheus", "keda", "cert-manager"];
/** Packages with the types of custom resources, by API group. */
const PACKAGES = {
  "monitoring.coreos.com": "@kubernetes-models/prometheus-operator",
  "keda.sh": "@kubernetes-models/keda",
  "cert-manager.io": "@kubernetes-models/cert-manager",
};

const objects = FOLDERS.flatMap((folder) => {
  const yaml = execFileSync("kubectl", ["kustomize", join(here, "..", folder)], { encoding: "utf8" });
  return parseAllDocuments(yaml, { version: "1.1" }).map((document) => document.toJS());
});
const problems = [];

/** The compiler finds keys that do not exist; running the same file finds values that break a rule. */
async function checkSchemas() {
  const lines = ["const broken = [];"];
  objects.forEach((object, i) => {
    const { apiVersion, kind, ...content } = object;
    const group = apiVersion.split("/")[0];
    lines.unshift(`import { ${kind} as Kind${i} } from "${PACKAGES[group] ?? "kubernetes-models"}/${apiVersion}";`);
    lines.push(
      `try { new Kind${i}(${JSON.stringify(content, null, 2)}).validate(); }`,
      `catch (e) { broken.push(${JSON.stringify(nameOf(object))} + ": " + e); }`,
    );
  });
  lines.push("export default broken;");
  mkdirSync(join(here, "target"), { recursive: true });
  const file = join(here, "target", "rendered.js");
  writeFileSync(file, lines.join("\n"));
  const options = "--allowJs --checkJs --noEmit --strict --skipLibCheck --module nodenext --target es2022".split(" ");
  const tsc = spawnSync(process.execPath, [join(here, "node_modules", "typescript", "bin", "tsc"), ...options, file], {
    cwd: here,
    encoding: "utf8",
  });
  if (tsc.status !== 0) {
    problems.push(tsc.stdout + tsc.stderr);
  }
  problems.push(...(await import(file)).default);
}

function checkReferences() {
  const workloads = objects.filter((object) => object.spec?.template);
  const selected = (labels) =>
    workloads.filter((workload) => {
      const own = workload.spec.template.metadata.labels;
      return Object.entries(labels).every(([key, value]) => own[key] === value);
    });
  const require = (condition, object, what) => condition || problems.push(`${nameOf(object)}: ${what}`);

  for (const object of objects) {
    const { spec = {} } = object;
    const selectors = [spec.podSelector, spec.selector, ...(spec.ingress ?? []).flatMap((rule) => rule.from.map((peer) => peer.podSelector))];
    for (const selector of selectors.filter(Boolean)) {
      require(selected(selector.matchLabels ?? selector).length > 0, object, `selects no pods: ${JSON.stringify(selector)}`);
    }
    const own = spec.podSelector ?? spec.selector;
    const targets = own ? selected(own.matchLabels ?? own) : workloads;
    for (const port of portsIn(spec)) {
      const missing = targets.filter((workload) => !containerOf(workload).ports.some(({ name }) => name === port));
      require(missing.length === 0, object, `port ${port} is missing in ${missing.map(nameOf)}`);
    }
    if (object.kind === "ScaledObject") {
      require(workloads.some((it) => it.kind === "Deployment" && it.metadata.name === spec.scaleTargetRef.name), object, "scales nothing");
    }
  }
  for (const workload of workloads) {
    const { volumes } = workload.spec.template.spec;
    const names = [...volumes, ...(workload.spec.volumeClaimTemplates ?? []).map(({ metadata }) => metadata)].map(({ name }) => name);
    const mounts = containerOf(workload).volumeMounts.map(({ name }) => name);
    require(mounts.sort().join() === names.sort().join(), workload, `mounts ${mounts}, has ${names}`);
    const { configMap } = volumes.find(({ name }) => name === "config");
    require(objects.some((it) => it.kind === "ConfigMap" && it.metadata.name === configMap.name), workload, "has no configuration");
  }

  // All pods must find each other, or some could form a cluster of their own.
  const config = objects.find((object) => object.kind === "ConfigMap");
  const [, label, value] = config.data["application.conf"].match(/^\s*pod-label-selector = "([^=,]+)=([^=,]+)"$/m);
  const found = selected({ [label]: value });
  require(found.length === workloads.length, config, `discovery finds only ${found.map(nameOf)}`);
}

/** All references to named ports. */
function portsIn(spec) {
  const probes = spec.template ? ["startupProbe", "livenessProbe", "readinessProbe"].map((probe) => containerOf({ spec })[probe].httpGet.port) : [];
  return [
    ...probes,
    ...(spec.ports ?? []).map((port) => port.targetPort),
    ...(spec.ingress ?? []).flatMap((rule) => rule.ports.map(({ port }) => port)),
    ...(spec.podMetricsEndpoints ?? []).map(({ port }) => port),
  ];
}

function containerOf(workload) {
  return workload.spec.template.spec.containers[0];
}

function nameOf(object) {
  return `${object.kind} ${object.metadata.name}`;
}

await checkSchemas();
if (problems.length === 0) {
  checkReferences();
}
if (problems.length > 0) {
  console.error(problems.join("\n"));
  process.exit(1);
}
console.log(`${objects.length} Kubernetes objects are valid`);
