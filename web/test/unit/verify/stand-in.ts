// Plays a platform with the answers of a case in contracts/hostile, in place of `fetch`.
import { readdirSync, readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { vi } from "vitest";
import { listZip } from "../../../src/audit/verify/files/zip";

const FOLDER = process.env.DAO_MUTANTS
  ? pathToFileURL(`${process.env.DAO_MUTANTS}/`)
  : new URL("../../../../contracts/hostile/", import.meta.url);

export const ID = "0198f6a2-7c00-7000-8000-5a17c3e9b001";
export const PROPOSAL = `/api/v1/proposals/${ID}`;
export const MEETING_ARCHIVE = "/api/v1/meetings/0198f6a2-7c00-7000-8000-5a17c3e9b000/floor/archive";

export const casesOf = (role) =>
  readdirSync(FOLDER)
    .filter((name) => name.startsWith(role) && name.endsWith(".zip"))
    .map((name) => name.replace(".zip", ""));

export async function unzip(bytes) {
  const files = await listZip(new Blob([bytes]));
  const read = async ({ name, open }) => [name, Buffer.from(await new Response(await open()).arrayBuffer())];
  return Object.fromEntries(await Promise.all(files.map(read)));
}

export async function readCase(name) {
  const files = await unzip(readFileSync(new URL(`${name}.zip`, FOLDER)));
  const answers = Object.fromEntries(Object.entries(files).map(([path, body]) => [`/${path}`, body]));
  return { ...JSON.parse(files["case.json"]), answers, json: (path) => JSON.parse(answers[PROPOSAL + path]) };
}

/** Returns the bodies that are sent to it. */
export function serve(answers) {
  const sent = [];
  vi.stubGlobal("fetch", async (address, { body } = {}) => {
    if (body) {
      sent.push(body);
      return new Response(null, { status: 204 });
    }
    const [path, width] = address.split("?")[0].split(".p/");
    const length = width ? width * (path.includes("entries") ? 50 : 32) : answers[path]?.length;
    return length <= answers[path]?.length
      ? new Response(answers[path].subarray(0, length))
      : new Response("", { status: 404 });
  });
  return sent;
}
