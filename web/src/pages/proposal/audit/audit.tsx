import "../../chunks/verdict";
import { useRef } from "preact/hooks";
import type { Problem } from "../../../api/problem";
import { useGet } from "../../../api/queries";
import { useRecentSpaceOverview } from "../../../api/space-overview";
import type { Schemas } from "../../../api/types";
import { Await } from "../../../components/loading/await";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Notice } from "../../../components/page/notice";
import { Page, Section } from "../../../components/page/page";
import { canHash } from "../../../crypto/sha256";
import { messages } from "../../../i18n/messages";
import { canManage } from "../../../rules/roles";
import type { PageProps } from "../../../shell/router";
import { isVotingOver } from "../timeline";
import { Downloads } from "./downloads";
import { ReportButton, reportFacts } from "./report/report-button";
import { ResultCheck } from "./result-check";
import { RulesCheck } from "./rules-check";
import { useVerifier } from "./use-verifier";

const AuditorLink = lazy(() => import("./links/auditor-link"), ["auditor"], null, "at-once");
const ReceiptCheck = lazy(() => import("./receipt-check"), ["ballot"], <Skeleton rows={1} lines={3} />, "at-once");
const NoAccess = lazy(() => import("../../verify/no-access"), [], null, "at-once");

const text = messages<typeof import("../../../i18n/check.en.json")>("check");

/** The audit page of a vote: the browser verifies its result and receipts with the public log. */
export default function AuditPage({ params: { id = "" } }: PageProps) {
  const proposal = useGet("/api/v1/proposals/{id}", { path: { id } });
  const isOver = proposal.data !== null && isVotingOver(proposal.data);
  const result = useGet(isOver ? "/api/v1/proposals/{id}/result" : null, { path: { id } });
  const hasAnswer = !isOver || result.data !== null || result.problem !== null;
  return (
    <Page
      title={text("title")}
      above={
        <a href={`/p/${id}`} dir="auto">
          {proposal.data?.title ?? text("back")}
        </a>
      }
      lead={text("lead")}
      narrow
    >
      {(proposal.problem as Problem | null)?.code === "not-found" ? (
        <NoAccess id={id} why={text("private")} />
      ) : (
        <Await of={proposal} fallback={<Skeleton rows={3} lines={3} />}>
          {(data) => (hasAnswer ? <Checks proposal={data} result={result.data} /> : <Skeleton rows={3} lines={3} />)}
        </Await>
      )}
    </Page>
  );
}

function Checks({ proposal, result }: { proposal: Schemas["Proposal"]; result: Schemas["ResultView"] | null }) {
  const verifier = useVerifier(proposal, result);
  const overview = useRecentSpaceOverview(result && proposal.spaceId).data;
  const report = useRef<HTMLDivElement>(null);
  if (!canHash()) {
    return <Notice>{text("needs-https")}</Notice>;
  }
  return (
    <>
      {result && verifier && (
        <Section title={text("count")}>
          <div class="stack" ref={report}>
            <div data-facts={verifier.outcome && reportFacts(verifier.outcome)}>
              <ResultCheck result={result.result} verifier={verifier} />
            </div>
            {verifier.outcome && (
              <ReportButton
                of={report}
                title={proposal.title}
                spaceOf={async () => overview?.space.name ?? proposal.spaceId}
              />
            )}
          </div>
        </Section>
      )}
      <Section title={text("receipt")}>
        <ReceiptCheck proposal={proposal} verifier={verifier} />
      </Section>
      {!result && (
        <Section title={text("hashes")}>
          <RulesCheck proposal={proposal} />
        </Section>
      )}
      {result && (
        <Section title={text("archive")}>
          <Downloads id={proposal.id} isSecret={!!proposal.rules?.secret} />
        </Section>
      )}
      {result && canManage(overview?.membership?.role) && (
        <AuditorLink spaceId={proposal.spaceId} scope={{ voteId: proposal.id }} />
      )}
    </>
  );
}
