// Reads the files of a vote's archive, a ZIP file: docs/formats/archive.md.
import { inflate } from "./inflate";

const END_LENGTH = 22;
const DEFLATED = 8;

/** What cannot be read throws. */
export class Archive {
  private constructor(private readonly files: Map<string, { packed: Blob; size: number }>) {}

  static async open(zip: Blob): Promise<Archive> {
    const view = async (from: number, to?: number) => new DataView(await zip.slice(from, to).arrayBuffer());
    const end = await view(-END_LENGTH);
    const table = await view(end.getUint32(16, true), -END_LENGTH);
    const files = new Map<string, { packed: Blob; size: number }>();
    for (let at = 0; at < table.byteLength; ) {
      const short = (offset: number) => table.getUint16(at + offset, true);
      const name = new TextDecoder().decode(new Uint8Array(table.buffer, at + 46, short(28)));
      if (short(10) !== DEFLATED || files.has(name)) {
        throw new SyntaxError(`${name} is packed in another way, or twice`);
      }
      const headerAt = table.getUint32(at + 42, true);
      const header = await view(headerAt, headerAt + 30);
      const start = headerAt + 30 + header.getUint16(26, true) + header.getUint16(28, true);
      const packed = zip.slice(start, start + table.getUint32(at + 20, true));
      files.set(name, { packed, size: table.getUint32(at + 24, true) });
      at += 46 + short(28) + short(30) + short(32);
    }
    return new Archive(files);
  }

  async text(name: string): Promise<string> {
    return new Response(await this.unpack(name)).text();
  }

  async bytes(name: string): Promise<Uint8Array> {
    return new Uint8Array(await new Response(await this.unpack(name)).arrayBuffer());
  }

  /** One line after another, because the ballots of a large vote do not fit into one string. */
  async *lines(name: string): AsyncGenerator<string> {
    const reader = (await this.unpack(name)).getReader();
    const decoder = new TextDecoder();
    let rest = "";
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      const lines = (rest + decoder.decode(part.value, { stream: true })).split("\n");
      rest = lines.pop() ?? "";
      yield* lines;
    }
    if (rest !== "") {
      yield rest;
    }
  }

  async allLines(name: string): Promise<string[]> {
    return (await this.text(name)).split("\n").filter((line) => line !== "");
  }

  private async unpack(name: string): Promise<ReadableStream<Uint8Array>> {
    const file = this.files.get(name);
    if (file === undefined) {
      throw new SyntaxError(`${name} is missing`);
    }
    if (typeof DecompressionStream === "undefined") {
      return new Blob([inflate(new Uint8Array(await file.packed.arrayBuffer()), file.size)]).stream();
    }
    // compat api.DecompressionStream: tested for above.
    return file.packed.stream().pipeThrough(new DecompressionStream("deflate-raw"));
  }
}
