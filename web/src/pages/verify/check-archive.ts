// Verifies the archive (ZIP file) of a vote or a meeting, and optionally compares it with the public log.
import type { VerifiedMeeting } from "../../audit/meeting/verify-meeting";
import type { ArchiveSource } from "../../audit/verify/files/archive";
import type { ShownVote } from "../../audit/verify/records";
import type { SignedArchive, Verification } from "../../audit/verify/verify-vote";

/** Decides whether to check the archive against this platform's public log. */
export type ShouldCheckLog = (verified: Verification<SignedArchive>, id: string) => boolean | Promise<boolean>;

export type CheckedArchive =
  { vote: ShownVote; verified: Verification } | { vote: null; verified: Verification<VerifiedMeeting> };

export async function checkArchive(
  source: ArchiveSource,
  isOfLog: ShouldCheckLog | undefined,
  onProgress: (part: number) => void,
): Promise<CheckedArchive | "no-archive" | "no-result"> {
  const archive = await (await import("../../audit/verify/files/archive")).Archive.open(source).catch(() => null);
  if (archive?.isOfMeeting) {
    const { verifyMeeting, withMeetingLog } = await import("../../audit/meeting/verify-meeting");
    const verified = await verifyMeeting(archive, onProgress);
    const hasLog = verified.read && (await isOfLog?.(verified, verified.read.id));
    return { vote: null, verified: hasLog ? await withMeetingLog(verified, onProgress) : verified };
  }
  const { readVote, verifyArchive, withLogCheck: withLog } = await import("../../audit/verify/verify-vote");
  const vote = await readVote(source).catch(() => null);
  if (vote === null || vote.outcome === "TALLYING") {
    return vote === null ? "no-archive" : "no-result";
  }
  const verified = await verifyArchive(source, vote, onProgress);
  return {
    vote,
    verified: (await isOfLog?.(verified, vote.id)) ? await withLog(verified, vote.id, onProgress) : verified,
  };
}

/** Whether the archive could be read and no check failed. */
export const hasPassedChecks = ({ read, findings }: Verification<SignedArchive>): boolean =>
  read !== null && findings.wrong.size === 0;

/** For archives downloaded from this platform: records a finding unless it is the one that was requested. */
export const requireArchiveOf =
  (id: string, isMeeting: boolean): ShouldCheckLog =>
  ({ findings, read }, archived) =>
    findings.require(archived === id && (read === null || "votes" in read === isMeeting), "wording");
