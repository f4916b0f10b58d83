// The mock's public log, in memory: entries, signed checkpoints, tiles and proofs (docs/formats/log.md).
import { createHash, generateKeyPairSync, sign } from "node:crypto";

const ORIGIN = "localhost/log/00000001";
const RECEIPTS = "rechain-dao/receipts";

const sha256 = (...parts) => parts.reduce((hash, part) => hash.update(part), createHash("sha256")).digest();
export const leafOf = (content) => sha256(Buffer.of(0), content);
const half = (size) => 2 ** Math.ceil(Math.log2(size) - 1);

export function rootOf(leaves) {
  if (leaves.length <= 1) {
    return leaves[0] ?? sha256();
  }
  return sha256(Buffer.of(1), rootOf(leaves.slice(0, half(leaves.length))), rootOf(leaves.slice(half(leaves.length))));
}

export function createLog() {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const typed = Buffer.concat([Buffer.of(1), publicKey.export({ format: "der", type: "spki" }).subarray(-32)]);
  const idOf = (name) => sha256(`${name}\n`, typed).subarray(0, 4);
  const keyOf = (name) => `${name}+${idOf(name).toString("hex")}+${typed.toString("base64")}`;
  const signature = (name, text) =>
    Buffer.concat([idOf(name), sign(null, Buffer.from(text), privateKey)]).toString("base64");
  const entryOf = (id, hash) => `${hash}${sha256(id, Buffer.from(hash, "hex")).toString("hex", 0, 16)}`;
  const isOf = (id, entry) => entry === entryOf(id, entry.slice(0, 64));
  const leaves = () => log.entries.map((entry) => leafOf(Buffer.from(entry, "hex")));

  const log = {
    /** In hexadecimal. Tests rewrite the log here. */
    entries: [],
    keys: [keyOf(ORIGIN), keyOf(RECEIPTS)],
    fingerprint: sha256(typed.subarray(1))
      .toString("hex", 0, 16)
      .replace(/.{4}(?=.)/g, "$&-"),
    signReceipt: (receipt) => signature(RECEIPTS, `${receipt}\n`),
    /** Returns the position of the new entry. */
    add: (id, hash) => log.entries.push(entryOf(id, hash)) - 1,
    hashesOf: (id) => log.entries.filter((entry) => isOf(id, entry)).map((entry) => entry.slice(0, 64)),
    /** Rewrites the log without the entries of a vote. */
    forget(id) {
      log.entries = log.entries.filter((entry) => !isOf(id, entry));
    },
    checkpoint() {
      const text = `${ORIGIN}\n${log.entries.length}\n${rootOf(leaves()).toString("base64")}\n`;
      return `${text}\n— ${ORIGIN} ${signature(ORIGIN, text)}\n`;
    },
    /** The subtrees without these positions, from left to right, each with its depth. */
    inclusion(positions, all = leaves(), from = 0, depth = 0) {
      if (!positions.some((position) => position >= from && position < from + all.length)) {
        return [{ depth, hash: rootOf(all).toString("base64") }];
      }
      const at = half(all.length);
      return all.length === 1
        ? []
        : [
            ...log.inclusion(positions, all.slice(0, at), from, depth + 1),
            ...log.inclusion(positions, all.slice(at), from + at, depth + 1),
          ];
    },
    /** The body of `/log/…`, or null. */
    at(path) {
      if (path === "/log/checkpoint") {
        return log.checkpoint();
      }
      if (path === "/log/keys") {
        return JSON.stringify({ checkpoints: [{ key: log.keys[0] }], receipts: [{ key: log.keys[1] }] });
      }
      const [, id, hash] = /^\/log\/proof\/(.+)\/(.+)$/.exec(path) ?? [];
      const [, level, index, width = 256] = /^\/log\/tile\/(\w+)\/([x\d/]+)(?:\.p\/(\d+))?$/.exec(path) ?? [];
      return id ? proof(log.entries.indexOf(entryOf(id, hash))) : level ? tile(level, index, Number(width)) : null;
    },
  };

  function proof(index) {
    const path = index < 0 ? null : log.inclusion([index]).sort((one, other) => other.depth - one.depth);
    const hashes = path?.map(({ hash }) => `${hash}\n`).join("");
    return path && `c2sp.org/tlog-proof@v1\nindex ${index}\n${hashes}\n${log.checkpoint()}`;
  }

  function tile(level, index, width) {
    const span = level === "entries" ? 1 : 256 ** level;
    const first = Number(index.replace(/\D/g, "")) * 256;
    if ((first + width) * span > log.entries.length) {
      return null;
    }
    const all = leaves();
    const item = (n) =>
      level === "entries" ? Buffer.from(`0030${log.entries[n]}`, "hex") : rootOf(all.slice(n * span, (n + 1) * span));
    return Buffer.concat(Array.from({ length: width }, (_, n) => item(first + n)));
  }

  return log;
}
