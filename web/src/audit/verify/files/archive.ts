// Reads the files of an archive: as it was downloaded, unpacked, or packed again. See docs/formats/archive.md.
import { baseName, listZip, type PackedFile } from "./zip";

const NAMES =
  /^((vote|result)\.json|(keys|checkpoint|consistency|entries|inclusion|credentials)\.txt|(records|electorate|flows|ballots|replaced)\.jsonl|election\.bel|readme\.html)$/;
const NAMES_OF_MEETING =
  /^((meeting|notes)\.json|(keys|checkpoint|consistency|entries|inclusion)\.txt|(records|journal)\.jsonl|readme\.html|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\.zip)$/;
/** Folders, and files that macOS and Windows add. */
const SYSTEM_FILES = /^(|\._.*|\.ds_store|thumbs\.db|desktop\.ini)$/;
const MAX_FILE_BYTES = 32 * 2 ** 20;
const MAX_ELECTION_BYTES = 2 ** 30;
const MAX_LINE_LENGTH = 4 * 2 ** 20;

/** A ZIP file, or the files of a folder. */
export type ArchiveSource = Blob | readonly File[];

const countStrings = (json: string) => json.replace(/\\./g, "").split('"').length;

/** Parses JSON, but rejects duplicate keys and numbers such as 1.0, because parsers disagree on them. */
export function parseJson(json: string): ReturnType<typeof JSON.parse> {
  const value = JSON.parse(json);
  if (countStrings(JSON.stringify(value)) !== countStrings(json)) {
    throw new SyntaxError("An object has a name twice");
  }
  if (/\d[.eE]/.test(json.replace(/\\./g, "").replace(/"[^"]*"/g, ""))) {
    throw new SyntaxError("A number is not whole");
  }
  return value;
}

/** The files of an archive. Methods throw if a file is missing or unreadable. */
export class Archive {
  private readonly files = new Map<string, PackedFile>();
  /** The files that no check reads. */
  readonly others: string[] = [];
  readonly isOfMeeting: boolean;

  private constructor(all: readonly PackedFile[]) {
    const names = all.map(({ name }) => baseName(name));
    this.isOfMeeting = names.includes("meeting.json") && !names.includes("vote.json");
    for (const file of all) {
      const name = baseName(file.name);
      // Rejects duplicate names, because unzip tools differ in which file they keep.
      if (this.files.has(name)) {
        throw new SyntaxError(`There are two files ${name}`);
      }
      if ((this.isOfMeeting ? NAMES_OF_MEETING : NAMES).test(name)) {
        this.files.set(name, file);
      } else if (!SYSTEM_FILES.test(name)) {
        this.others.push(file.name);
      }
    }
  }

  static async open(source: ArchiveSource): Promise<Archive> {
    return new Archive(
      source instanceof Blob
        ? await listZip(source)
        : source.map((file) => ({ name: file.name, size: file.size, open: async () => file.stream() })),
    );
  }

  has(name: string): boolean {
    return this.files.has(name);
  }

  /** The votes whose archives are within this one. */
  get votes(): string[] {
    return [...this.files.keys()].filter((name) => name.endsWith(".zip")).map((name) => name.slice(0, -4));
  }

  async text(name: string): Promise<string> {
    return new TextDecoder().decode(await this.bytes(name, MAX_FILE_BYTES));
  }

  async bytes(name: string, maxBytes = MAX_ELECTION_BYTES): Promise<Uint8Array<ArrayBuffer>> {
    const parts: Uint8Array<ArrayBuffer>[] = [];
    let size = 0;
    for await (const part of this.parts(name)) {
      size += part.length;
      if (size > maxBytes) {
        throw new RangeError(`${name} is too large`);
      }
      parts.push(part as Uint8Array<ArrayBuffer>);
    }
    return new Uint8Array(await new Blob(parts).arrayBuffer());
  }

  /** One line after another, because the ballots of a large vote do not fit into one string. */
  async *lines(name: string): AsyncGenerator<string> {
    const decoder = new TextDecoder();
    let rest = "";
    for await (const part of this.parts(name)) {
      const lines = (rest + decoder.decode(part, { stream: true })).split("\n");
      rest = lines.pop() ?? "";
      if (rest.length > MAX_LINE_LENGTH) {
        throw new RangeError(`A line of ${name} is too long`);
      }
      yield* lines;
    }
    if (rest !== "") {
      yield rest;
    }
  }

  async allLines(name: string): Promise<string[]> {
    const all: string[] = [];
    for await (const line of this.lines(name)) {
      all.push(line);
    }
    return all;
  }

  private async *parts(name: string): AsyncGenerator<Uint8Array> {
    const file = this.files.get(name);
    if (file === undefined) {
      throw new SyntaxError(`${name} is missing`);
    }
    const reader = (await file.open()).getReader();
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      yield part.value;
    }
  }
}
