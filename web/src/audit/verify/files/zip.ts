// Lists the files of a ZIP file, and unpacks each on demand. Throws on unreadable input.

export interface PackedFile {
  name: string;
  /** The uncompressed size that the ZIP file declares. */
  size: number;
  open(): Promise<ReadableStream<Uint8Array>>;
}

const END_LENGTH = 22;
const END_MARK = 0x06054b50;
const LONGEST_COMMENT = 0xffff;
const [STORED, DEFLATED] = [0, 8];
const UNICODE_PATH = 0x7075;

/** Strips the folder and lowercases the name, so that files are found in any folder and in either case. */
export const baseName = (path: string): string => path.replace(/^.*[/\\]/s, "").toLowerCase();

export async function listZip(zip: Blob): Promise<PackedFile[]> {
  const view = async (from: number, to?: number) => new DataView(await zip.slice(from, to).arrayBuffer());
  const tail = await view(-END_LENGTH - LONGEST_COMMENT);
  let end = tail.byteLength - END_LENGTH;
  while (tail.getUint32(end, true) !== END_MARK) {
    end--;
  }
  const tableAt = tail.getUint32(end + 16, true);
  const table = await view(tableAt, tableAt + tail.getUint32(end + 12, true));
  const files: PackedFile[] = [];
  for (let at = 0; at < table.byteLength; ) {
    const short = (offset: number) => table.getUint16(at + offset, true);
    const long = (offset: number) => table.getUint32(at + offset, true);
    const [method, length, size, headerAt] = [short(10), long(20), long(24), long(42)];
    const open = async () => {
      const header = await view(headerAt, headerAt + 30);
      const start = headerAt + 30 + header.getUint16(26, true) + header.getUint16(28, true);
      return unpack(zip.slice(start, start + length), method, size);
    };
    const text = (from: number, to: number) => new TextDecoder().decode(table.buffer.slice(at + from, at + to));
    const extraAt = 46 + short(28);
    const names = [text(46, extraAt)];
    // Some programs unpack a file under a second name, from an extra field.
    for (let field = extraAt; field + 4 <= extraAt + short(30); field += 4 + short(field + 2)) {
      if (short(field) === UNICODE_PATH) {
        names.push(text(field + 9, field + 4 + short(field + 2)));
      }
    }
    files.push(...new Map(names.map((name) => [baseName(name), { name, size, open }])).values());
    at += 46 + short(28) + short(30) + short(32);
  }
  return files;
}

async function unpack(packed: Blob, method: number, size: number): Promise<ReadableStream<Uint8Array>> {
  if (method === STORED) {
    return packed.stream();
  }
  if (method !== DEFLATED) {
    throw new SyntaxError("A file is packed in an unknown way");
  }
  if (typeof DecompressionStream === "undefined") {
    return (await import("./inflate")).inflate(packed, size);
  }
  // compat api.DecompressionStream: tested for above.
  return packed.stream().pipeThrough(new DecompressionStream("deflate-raw"));
}
