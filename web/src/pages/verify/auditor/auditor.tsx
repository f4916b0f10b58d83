import type { Problem } from "../../../api/problem";
import { useGet } from "../../../api/queries";
import { Await } from "../../../components/loading/await";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Notice } from "../../../components/page/notice";
import { Page } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import type { PageProps } from "../../../shell/router";
import { DownloadedArchive } from "../downloaded-archive";
import { type Audit, type AuditSubject, downloadArchive, loadVoterNames } from "./audit-api";
import { useAuditorLink } from "./use-auditor-link";

const text = messages<typeof import("../../../i18n/check.en.json")>("check");

const AuditedPeriod = lazy(() => import("./audited-period"), ["auditor"], <Skeleton />, "at-once");
const AuditedRecords = lazy(() => import("./audited-records"), ["auditor"], null, "at-once");

/** The page behind an auditor's link: a vote or a meeting, checked from its archive, or the list of a period. */
export default function AuditorPage({ params: { id } }: PageProps) {
  const auditorLink = useAuditorLink();
  const loaded = useGet(auditorLink ? "/api/v1/auditor-link" : null, { auditorLink });
  const hasEnded = (loaded.problem as Problem | null)?.code === "not-found";
  const { space, kind } = loaded.data ?? {};
  const name = <bdi>{space?.name}</bdi>;
  return (
    <Page
      title={text("title")}
      above={!hasEnded && space && (id && kind === "PERIOD" ? <a href={`/auditor#${auditorLink}`}>{name}</a> : name)}
      narrow
    >
      {!auditorLink || hasEnded ? (
        <Notice icon="lock">{text(hasEnded ? "auditor.closed" : "auditor.incomplete")}</Notice>
      ) : (
        <Await of={loaded} fallback={<Skeleton rows={3} lines={3} />}>
          {(audit) =>
            id ? (
              <AuditedSubject
                key={auditorLink + id}
                audit={{ ...audit, auditorLink }}
                subject={{ id, isMeeting: location.pathname.startsWith("/m/") }}
              />
            ) : (
              <AuditedPeriod key={auditorLink} audit={{ ...audit, auditorLink }} />
            )
          }
        </Await>
      )}
    </Page>
  );
}

function AuditedSubject({ audit, subject }: { audit: Audit; subject: AuditSubject }) {
  return (
    <DownloadedArchive
      {...subject}
      download={() => downloadArchive(audit, subject)}
      spaceNameOf={async (id) => (id === audit.space.id ? audit.space.name : null)}
      loadNames={audit.showsNames ? (voteId) => loadVoterNames(audit, voteId) : undefined}
      missing={<Notice icon="lock">{text("auditor.closed")}</Notice>}
    >
      {(archive) => <AuditedRecords audit={audit} subject={subject} archive={archive} />}
    </DownloadedArchive>
  );
}
