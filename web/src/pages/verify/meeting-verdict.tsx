import { formatFingerprint } from "../../audit/log/note";
import type { VerifiedMeeting } from "../../audit/meeting/verify-meeting";
import type { Verification } from "../../audit/verify/verify-vote";
import { Notice } from "../../components/page/notice";
import { messages } from "../../i18n/messages";
import { Discrepancies } from "../proposal/audit/discrepancies";
import { Hash } from "../proposal/audit/findings";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

/** The one verdict on a meeting, and the items that have no result. */
export function MeetingVerdict({ findings, read, anchor }: Verification<VerifiedMeeting>) {
  if (read === null || findings.wrong.size > 0) {
    return <Discrepancies verdict={text("failed")} findings={findings} />;
  }
  const { signer, canceled, undecided, others } = read;
  const remarks = [
    ...(read.hasOtherOfficers ? [text("meeting.officers")] : []),
    ...canceled.map((title) => text("meeting.canceled", { title })),
    ...undecided.map((title) => text("meeting.undecided", { title })),
    ...(others.length > 0 ? [text("others", { names: others.slice(0, 10).join(", ") })] : []),
  ];
  return (
    <div class="stack">
      <Notice icon={anchor ? "check" : "alert"} tone={anchor ? "good" : "info"}>
        <p>
          <strong>{text(anchor ? "meeting.verified" : "unconfirmed")}</strong>
        </p>
        {anchor && <p>{text("meeting.word")}</p>}
        {anchor && anchor !== "log" && <p>{text(`anchor.${anchor}`)}</p>}
      </Notice>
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
