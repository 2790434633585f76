import { readFile, writeFile } from "node:fs/promises";

const [url, source, target] = process.argv.slice(2);

const form = new FormData();
form.append("file", new Blob([await readFile(source)], { type: "image/png" }), "photo.png");
const response = await fetch(url, { method: "POST", body: form });
if (!response.ok) throw new Error((await response.json()).detail);
await writeFile(target, Buffer.from(await response.arrayBuffer()));
