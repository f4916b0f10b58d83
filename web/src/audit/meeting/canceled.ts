// Checks a vote of a meeting that was canceled. Its archive has only the files of the log.
import type { Archive } from "../verify/files/archive";
import type { Findings } from "../verify/findings";
import type { LoggedRecord } from "../verify/records";

export interface CanceledVote {
  id: string;
  title: string;
  ballots: number;
  reason: string | undefined;
  /** The user who canceled it. Null if the platform did; undefined if an older version logged no name. */
  by: string | null | undefined;
}

const FORBIDDEN_KINDS: unknown[] = ["RESULT", "NOTICE", "OFFICERS", "OPENED", "AMENDED", "MINUTES"];

export function checkCanceled(
  archive: Archive,
  records: readonly LoggedRecord[],
  { id, meetingId }: { id: string; meetingId: string },
  findings: Findings,
): CanceledVote {
  const of = (kind: string) => records.map(({ fields }) => fields).filter((fields) => fields.kind === kind);
  const published = records[0]?.fields ?? {};
  findings.require(
    published.kind === "PUBLISHED" &&
      published.meetingId === meetingId &&
      [of("PUBLISHED"), of("CANCELED")].every(({ length }) => length === 1) &&
      !records.some(({ fields }) => FORBIDDEN_KINDS.includes(fields.kind)) &&
      !archive.has("result.json") &&
      !archive.has("readme.html"),
    "votes",
    id,
  );
  const { by, reason } = (of("CANCELED")[0] ?? {}) as Partial<CanceledVote>;
  return { id, title: String(published.title), ballots: of("BALLOT").length, by, reason };
}
