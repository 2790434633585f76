// Checks the Helm chart and the files for kubectl: that these files are what the chart renders, that both pass the published schemas,
// and that selectors, ports and volumes refer to existing objects. With --write it renders the files first. Needs helm and kubectl,
// but no cluster.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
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

const CHART = join(here, "../../helm/swell");
const FOR_KUBECTL = join(here, "kubectl-values.yaml");
const EVERY_VALUE = join(here, "all-values.yaml");
const EXAMPLES = [join(here, "node-values.yaml"), join(here, "../../../examples/spring-kubernetes/values.yaml")];
/** Values that the chart must refuse, each with a part of its message. */
const REFUSED = {
  "image=": "image must name",
  "longestJobSecond=5": "longestJobSecond",
  "longestJobSeconds=5m": "longestJobSeconds",
  "longestJobSeconds=3601": "at least 3751",
  "pools.general.minNodes=11": "must not be above maxNodes",
  "pools.gpu.cpu=1": "memoryMiB",
  "service.applicationPort=8000": "applicationPort",
};
const problems = [];

function helm(...words) {
  return execFileSync("helm", words, { encoding: "utf8" });
}

function parse(yaml) {
  return parseAllDocuments(yaml, { version: "1.1" })
    .map((document) => document.toJS())
    .filter(Boolean);
}

/** kustomize makes the ConfigMap, under a name that changes with its content, so the pods need no checksum of it. */
function checkFilesForKubectl() {
  const render = (template) => helm("template", "swell", CHART, "--values", FOR_KUBECTL, "--show-only", `templates/${template}`);
  const files = { "platform.conf": parse(render("config.yaml"))[0].data["platform.conf"] };
  for (const name of ["access.yaml", "controllers.yaml", "network.yaml", "nodes.yaml"]) {
    files[name] = render(name).replace(/^(# Source:| *checksum\/config:).*\n/gm, "").replace(/^---\n/, "");
  }
  for (const [name, rendered] of Object.entries(files)) {
    const file = join(here, "..", name);
    const text = `# Rendered from deploy/helm/swell by \`npm run render\` in check/.\n${rendered.trimEnd()}\n`;
    if (process.argv.includes("--write")) {
      writeFileSync(file, text);
    } else if (readFileSync(file, "utf8") !== text) {
      problems.push(`${name} is not what the chart renders: change the chart, and run npm run render`);
    }
  }
}

function checkRefusals() {
  for (const [value, message] of Object.entries(REFUSED)) {
    const { status, stderr } = spawnSync("helm", ["template", CHART, "--values", FOR_KUBECTL, "--set", value], { encoding: "utf8" });
    if (status === 0 || !stderr.includes(message)) {
      problems.push(`the chart does not refuse ${value} with "${message}": ${stderr}`);
    }
  }
}

/** The compiler finds keys that do not exist; running the same file finds values that break a rule. */
async function checkSchemas(objects) {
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

function checkReferences(objects) {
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
    const mounts = [...new Set(containerOf(workload).volumeMounts.map(({ name }) => name))];
    require(mounts.sort().join() === names.sort().join(), workload, `mounts ${mounts}, has ${names}`);
    const { configMap } = volumes.find(({ name }) => name === "config");
    require(objects.some((it) => it.kind === "ConfigMap" && it.metadata.name === configMap.name), workload, "has no configuration");
  }

  // All pods must find each other, or some could form a cluster of their own.
  const config = objects.find((object) => object.kind === "ConfigMap");
  const [, label, value] = config.data["platform.conf"].match(/label-selector = "([^=,]+)=([^=,]+)"/);
  const found = selected({ [label]: value });
  require(found.length === workloads.length, config, `discovery finds only ${found.map(nameOf)}`);

  // Swell sizes each Deployment, and no tool may undo that.
  const scalable = objects.flatMap((it) => it.rules ?? []).find((rule) => rule.resources.includes("deployments/scale")).resourceNames;
  for (const deployment of workloads.filter((it) => it.kind === "Deployment")) {
    const { name } = deployment.metadata;
    require(deployment.spec.replicas === undefined, deployment, "sets replicas");
    require(scalable.includes(name), deployment, "may not be scaled by the controllers");
    require(config.data["platform.conf"].includes(`kubernetes.deployment = "${name}"`), deployment, "is no pool");
  }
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

checkFilesForKubectl();
checkRefusals();
const installations = [
  FOLDERS.flatMap((folder) => parse(execFileSync("kubectl", ["kustomize", join(here, "..", folder)], { encoding: "utf8" }))),
  ...[EVERY_VALUE, ...EXAMPLES].map((values) => {
    helm("lint", "--strict", CHART, "--values", values);
    return parse(helm("template", "shop", CHART, "--values", values));
  }),
];
const objects = installations.flat();
await checkSchemas(objects);
if (problems.length === 0) {
  installations.forEach(checkReferences);
}
if (problems.length > 0) {
  console.error(problems.join("\n"));
  process.exit(1);
}
console.log(`${objects.length} Kubernetes objects are valid`);
