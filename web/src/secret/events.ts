// Reads the hash-chained events of a Belenios election's public data (`election.bel`), an old-style tar file.

import { ensure } from "../crypto/invalid-proof";
import { sha256Hex } from "../crypto/sha256";

const BLOCK = 512;

export interface ChainEvent {
  type: string;
  hash: string;
  payload: string;
  /** The file that a field of the payload names. */
  named(field: string): string;
}

export class ElectionEvents {
  private next = 0;

  constructor(private readonly all: readonly ChainEvent[]) {}

  take(type: string): ChainEvent {
    const event = this.all[this.next++];
    ensure(event?.type === type, `the event ${type} is missing`);
    return event;
  }

  takeAll(type: string): ChainEvent[] {
    const from = this.next;
    while (this.all[this.next]?.type === type) {
      this.next++;
    }
    return this.all.slice(from, this.next);
  }

  isOver(): boolean {
    return this.next >= this.all.length;
  }
}

export async function readEvents(tar: Uint8Array): Promise<ElectionEvents> {
  const data = new Map<string, string>();
  const all: ChainEvent[] = [];
  for (const { name, text } of filesOf(tar)) {
    const hash = await sha256Hex(text);
    if (name === `${hash}.event.json`) {
      const event = JSON.parse(text);
      ensure(event.height === all.length && event.parent === all.at(-1)?.hash, "the events are not one chain");
      const payload = data.get(event.payload) ?? "";
      all.push({ type: event.type, hash, payload, named: (field) => data.get(JSON.parse(payload)[field]) ?? "" });
    } else {
      data.set(hash, text);
    }
  }
  return new ElectionEvents(all);
}

function* filesOf(tar: Uint8Array): Generator<{ name: string; text: string }> {
  const textOf = (from: number, length: number) => new TextDecoder().decode(tar.subarray(from, from + length));
  for (let at = 0; at < tar.length; ) {
    const size = Number.parseInt(textOf(at + 124, 11), 8);
    ensure(size >= 0 && at + BLOCK + size <= tar.length, "no tar file");
    yield { name: textOf(at, 100).replaceAll("\0", ""), text: textOf(at + BLOCK, size) };
    at += BLOCK + Math.ceil(size / BLOCK) * BLOCK;
  }
}
