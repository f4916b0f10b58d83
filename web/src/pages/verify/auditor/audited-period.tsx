import { useEffect, useRef, useState } from "preact/hooks";
import { Button } from "../../../components/form/button";
import { Await } from "../../../components/loading/await";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Notice } from "../../../components/page/notice";
import { canHash } from "../../../crypto/sha256";
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { daysOf, itemsOf } from "../../proposal/audit/links/audit-period";
import { ReportButton } from "../../proposal/audit/report/report-button";
import { ArchiveCheck } from "../archive-check";
import { checkArchive, hasPassedChecks, requireArchiveOf } from "../check-archive";
import type { VerifiedArchive } from "../people/archived-receipt";
import { useLoaded } from "../use-loaded";
import { type Audit, type AuditSubject, downloadArchive, loadVoterNames } from "./audit-api";
import { WeightChanges } from "./weight-changes";

const text = messages<typeof import("../../../i18n/auditor.en.json")>("auditor");
const checkText = messages<typeof import("../../../i18n/check.en.json")>("check");

const ArchivedReceipt = lazy(() => import("../people/archived-receipt"), ["ballot"], null, "at-once");

/** Lists the votes and meetings that an auditor's link covers, and verifies them one by one. */
export default function AuditedPeriod({ audit }: { audit: Audit }) {
  const report = useRef<HTMLDivElement>(null);
  // Whether each archive has passed; null until the user starts the check.
  const [passed, setPassed] = useState<ReadonlyMap<string, boolean> | null>(null);
  const items = itemsOf(audit);
  const archived = items.filter(({ canceled }) => !canceled);
  const next = passed && archived.find(({ id }) => !passed.has(id));
  const failed = archived.filter(({ id }) => passed?.get(id) === false);
  const title = text("period", daysOf(audit.period, audit.space.timeZone));
  return (
    <div ref={report}>
      <div class="stack">
        <p>
          <strong data-no-report>{title}.</strong>{" "}
          {text("period.counts", { meetings: audit.meetings.length, votes: audit.votes.length })}
        </p>
        {!audit.complete && <Notice>{text("period.cut")}</Notice>}
        {!canHash() && <Notice>{checkText("needs-https")}</Notice>}
        {canHash() && !passed && archived.length > 0 && (
          <Button kind="primary" label={text("period.check")} onClick={() => setPassed(new Map())} />
        )}
        <div role="status">{passed && <p>{text("period.done", { done: passed.size, all: archived.length })}</p>}</div>
        {failed.length > 0 && (
          <Notice tone="danger">{text("period.failed", { titles: failed.map((one) => one.title).join(" · ") })}</Notice>
        )}
        {passed && !next && <ReportButton of={report} title={title} spaceOf={async () => audit.space.name} />}
      </div>
      {items.map((item) => (
        <section key={item.id} class="section stack audited">
          <div>
            <h2 dir="auto">
              {item.canceled ? (
                item.title
              ) : (
                <a href={`/${item.isMeeting ? "m" : "p"}/${item.id}/auditor#${audit.auditorLink}`}>{item.title}</a>
              )}
            </h2>
            <p class="brief-facts">
              <span>{text(item.isMeeting ? "kind.MEETING" : item.canceled ? "canceled" : "kind.VOTE")}</span>
              <time dateTime={item.at}>{formatDate(new Date(item.at), audit.space.timeZone ?? undefined)}</time>
            </p>
          </div>
          {(item === next || passed?.has(item.id)) && (
            <ItemCheck
              audit={audit}
              subject={item}
              onDone={(isRight) => setPassed((old) => new Map(old).set(item.id, isRight))}
            />
          )}
        </section>
      ))}
      {canHash() && <ArchivedReceipt find={(voteId) => archiveOf(audit, voteId)} isAnchored />}
      {audit.showsNames && <WeightChanges audit={audit} />}
    </div>
  );
}

interface ItemCheckProps {
  audit: Audit;
  subject: AuditSubject;
  onDone(hasPassed: boolean): void;
}

function ItemCheck({ audit, subject, onDone }: ItemCheckProps) {
  const loaded = useLoaded(() => downloadArchive(audit, subject), subject.id);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each failure is reported once
  useEffect(() => void (loaded.problem && onDone(false)), [loaded.problem]);
  return (
    <Await of={loaded} fallback={<Skeleton rows={1} />}>
      {(archive) => (
        <ArchiveCheck
          source={archive}
          shouldCheckLog={requireArchiveOf(subject.id, subject.isMeeting)}
          isCompact
          onChecked={(checked) => onDone(checked !== null && hasPassedChecks(checked.verified))}
        />
      )}
    </Await>
  );
}

/** The checked archive of a vote, or of its meeting. */
async function archiveOf(audit: Audit, voteId: string): Promise<VerifiedArchive | "failed" | null> {
  const id = audit.meetings.find(({ voteIds }) => voteIds.includes(voteId))?.id ?? voteId;
  const subject = itemsOf(audit).find((item) => item.id === id && !item.canceled);
  if (!subject) {
    return null;
  }
  const source = await downloadArchive(audit, subject);
  const checked = await checkArchive(source, requireArchiveOf(id, subject.isMeeting), () => {});
  if (typeof checked === "string" || !hasPassedChecks(checked.verified)) {
    return "failed";
  }
  // If the names fail to load, the verdict shows the voter's id instead.
  return {
    source,

    names: await loadVoterNames(audit, voteId).catch(() => new Map()),
  };
}
