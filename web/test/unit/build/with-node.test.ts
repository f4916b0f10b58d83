// Runs tools/node/with-node on made-up machines, against a local stand-in for the download.
import { execFileSync, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import * as fs from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";

const TOOLS = new URL("../../../tools/node/", import.meta.url);
const PINNED = fs.readFileSync(new URL("checksums", TOOLS), "utf8");
const VERSION = /v[\d.]+/.exec(PINNED)?.[0];
const NAME = `node-${VERSION}-linux-x64`;
const PROGRAMS = "awk curl dirname grep gzip java mkdir mktemp mv rm sed sha256sum shasum tar wget".split(" ");
const DOWNLOADED = { status: 0, output: "downloaded\n" };

let home: string;
let archive: Buffer;
let requests: string[];
let answer: (response: ServerResponse) => void;

const mirror = createServer((request, response) => {
  requests.push(request.url ?? "");
  answer(response);
});

function writeProgram(path: string, code: string): void {
  fs.mkdirSync(dirname(join(home, path)), { recursive: true });
  fs.writeFileSync(join(home, path), `#!/bin/sh\n${code}\n`, { mode: 0o755 });
}

/** Serves a release whose `node` runs this code, and pins its checksum. */
function publish(code: string): void {
  writeProgram(`${NAME}/bin/node`, code);
  writeProgram(`${NAME}/lib/npm`, "");
  archive = execFileSync("tar", ["-czf", "-", NAME], { cwd: home });
  const checksum = createHash("sha256").update(archive).digest("hex");
  fs.writeFileSync(join(home, "checksums"), PINNED.replaceAll(/^[\da-f]{64}/gm, checksum));
  answer = (response) => response.end(archive);
}

function start(...options: string[]) {
  const env = {
    HOME: home,
    PATH: join(home, "bin"),
    JAVA_HOME: process.env.JAVA_HOME,
    DAO_NODE_MIRROR: `http://ada:secret@127.0.0.1:${(mirror.address() as AddressInfo).port}/dist/`,
  };
  return spawn("/bin/sh", [join(home, "with-node"), ...options, "node", "--version"], { env, detached: true });
}

async function run(...options: string[]): Promise<{ status: number; output: string; errors: string }> {
  const child = start(...options);
  const [[status], output, errors] = await Promise.all([once(child, "close"), text(child.stdout), text(child.stderr)]);
  return { status, output, errors };
}

const cached = (): string[] => fs.readdirSync(join(home, ".cache/rechain-dao"));
const failure = (message: RegExp) => ({ status: 1, output: "", errors: expect.stringMatching(message) });

beforeAll(async () => {
  await once(mirror.listen(0, "127.0.0.1"), "listening");
});

beforeEach(() => {
  home = fs.mkdtempSync(join(tmpdir(), "with node "));
  requests = [];
  fs.copyFileSync(new URL("with-node", TOOLS), join(home, "with-node"));
  writeProgram("bin/uname", "echo Linux x86_64");
  const folders = process.env.PATH?.split(":") ?? [];
  for (const program of PROGRAMS) {
    const found = folders.map((folder) => join(folder, program)).find(fs.existsSync);
    if (found) {
      fs.symlinkSync(found, join(home, "bin", program));
    }
  }
  publish("echo downloaded");
});

afterEach(() => fs.rmSync(home, { recursive: true }));
afterAll(() => void mirror.close());

it("downloads Node once on a machine without it", async () => {
  expect(await run()).toMatchObject(DOWNLOADED);
  expect(await run()).toEqual({ ...DOWNLOADED, errors: "" });

  expect(requests).toEqual([`/dist/${VERSION}/${NAME}.tar.gz`]);
  expect(cached()).toEqual([NAME]);
});

it.each([
  ["v8.17.0", [], false],
  ["v18.20.8", [], false],
  ["v20.0.0", [], true],
  ["v26.1.0", [], true],
  ["v20.9.0", ["--for-tests"], false],
  ["v20.19.0", ["--for-tests"], true],
  ["v22.11.0", ["--for-tests"], false],
  ["v24.0.0", ["--for-tests"], true],
])("with %s and the options %j, uses the machine's Node: %s", async (version, options, isUsed) => {
  writeProgram("bin/node", `echo ${version}`);
  writeProgram("bin/npm", "");

  expect(await run(...options)).toMatchObject(isUsed ? { status: 0, output: `${version}\n` } : DOWNLOADED);
  expect(requests).toHaveLength(isUsed ? 0 : 1);
});

it("downloads Node if the machine's has no npm", async () => {
  writeProgram("bin/node", "echo v24.0.0");

  expect(await run()).toMatchObject(DOWNLOADED);
});

it("installs nothing with a wrong checksum", async () => {
  fs.writeFileSync(join(home, "checksums"), PINNED);

  expect(await run()).toEqual(failure(/its SHA-256 is \w{64}, expected \w{64}/));
  expect(cached()).toEqual([]);
});

it("installs no Node that cannot run", async () => {
  publish("exit 127");

  expect(await run()).toEqual(failure(/Failed to run Node/));
  expect(cached()).toEqual([]);
});

it.each([
  ["Linux aarch64", "linux-arm64"],
  ["Darwin x86_64", "darwin-x64"],
  ["Darwin arm64", "darwin-arm64"],
])("on %s, names the address of %s after a 404, without the password", async (machine, platform) => {
  writeProgram("bin/uname", `echo ${machine}`);
  answer = (response) => response.writeHead(404).end();

  expect(await run()).toEqual(failure(/Failed to download Node from http:\/\/127\S+ Set DAO_NODE_MIRROR/));
  expect(requests).toEqual([`/dist/${VERSION}/node-${VERSION}-${platform}.tar.gz`]);
  expect(cached()).toEqual([]);
});

it("asks for Node on a system that has no download", async () => {
  writeProgram("bin/uname", "echo FreeBSD amd64");

  expect(await run()).toEqual(failure(/FreeBSD amd64. Install Node/));
});

it.each(["SIGTERM", "SIGKILL"])("starts over after %s in the middle of a download", async (signal) => {
  const child = start();
  answer = (response) => response.write(archive.subarray(0, 50), () => child.pid && process.kill(-child.pid, signal));
  await once(child, "exit");

  expect(cached()).toEqual(signal === "SIGKILL" ? [expect.stringMatching(/^node-download/)] : []);
  answer = (response) => response.end(archive);
  expect(await run()).toMatchObject(DOWNLOADED);
});

it("lets two builds download at the same time", async () => {
  answer = (first) => {
    answer = (second) => {
      first.end(archive);
      second.end(archive);
    };
  };

  expect(await Promise.all([run(), run()])).toMatchObject([DOWNLOADED, DOWNLOADED]);
  expect(cached()).toEqual([NAME]);
  expect(fs.readdirSync(join(home, ".cache/rechain-dao", NAME))).toEqual(["bin", "lib"]);
});
