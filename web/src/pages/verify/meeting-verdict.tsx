import { formatFingerprint } from "../../audit/log/note";
import type { VerifiedMeeting } from "../../audit/meeting/verify-meeting";
import type { Verification } from "../../audit/verify/verify-vote";
import { lazy } from "../../components/loading/lazy";
import { Notice } from "../../components/page/notice";
import { messages } from "../../i18n/messages";
import { Discrepancies } from "../proposal/audit/discrepancies";
import { Hash } from "../proposal/audit/findings";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

const MeetingSummary = lazy(() => import("./meeting-summary"), ["verdict"], null, "at-once");

/** The overall verdict on a meeting, and the items that have no result. */
export function MeetingVerdict({ findings, read, anchor }: Verification<VerifiedMeeting>) {
  if (read === null || findings.wrong.size > 0) {
    return <Discrepancies verdict={text("failed")} findings={findings} />;
  }
  const { signer, undecided, others } = read;
  const remarks = [
    ...(read.hasOtherOfficers ? [text("meeting.officers")] : []),
    ...undecided.map((title) => text("meeting.undecided", { title })),
    ...(others.length > 0 ? [text("others", { names: others.slice(0, 10).join(", ") })] : []),
  ];
  const isProved = anchor !== null && findings.limits.size === 0;
  return (
    <div class="stack">
      <Notice icon={isProved ? "check" : "alert"} tone={isProved ? "good" : "info"}>
        <p>
          <strong>{text(isProved ? "meeting.verified" : anchor ? "limited" : "unconfirmed")}</strong>
        </p>
        {[...findings.limits].map((limit) => (
          <p key={limit}>{text(`limit.${limit}`)}</p>
        ))}
        {anchor && <p>{text("meeting.word")}</p>}
        {anchor && anchor !== "log" && <p>{text(`anchor.${anchor}`)}</p>}
      </Notice>
      <MeetingSummary {...read} />
      {[...new Set(remarks)].map((remark) => (
        <p key={remark}>{remark}</p>
      ))}
      {anchor && (
        <p>
          {text("signed")} <Hash of={signer && formatFingerprint(signer)} />
        </p>
      )}
    </div>
  );
}
