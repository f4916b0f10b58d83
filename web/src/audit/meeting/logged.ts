// Reads the records of a meeting or a canceled vote from an archive, and checks them against the public log.
import { sha256Hex } from "../../crypto/sha256";
import type { Entries } from "../verify/entries";
import type { Archive } from "../verify/files/archive";
import type { Findings } from "../verify/findings";
import { readRecord } from "../verify/forms";
import type { LoggedRecord } from "../verify/records";

export type RecordFields = LoggedRecord["fields"];

/** Returns the records in log order. With their ballots, they must account for all entries of this id. */
export async function checkLoggedRecords(
  archive: Archive,
  id: string,
  { numbers }: Entries,
  findings: Findings,
): Promise<LoggedRecord[]> {
  const records = new Map<number, RecordFields>();
  const explained = new Set<number>();
  for await (const line of archive.lines("records.jsonl")) {
    const [number = -1, fields] = [numbers.get(await sha256Hex(line)), readRecord(line, findings)];
    if (findings.require(number >= 0 && fields.proposalId === id, "entries")) {
      records.set(number, fields);
      explained.add(number);
      if (fields.kind === "BALLOT" && numbers.get(fields.ballotHash) === number + 1) {
        explained.add(number + 1);
      }
    }
  }
  findings.require(explained.size === numbers.size, "entries");
  return [...records].sort(([one], [other]) => one - other).map(([number, fields]) => ({ number, fields }));
}
