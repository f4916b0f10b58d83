import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { canHash } from "../../../audit/sha256";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Notice } from "../../../components/page/notice";
import { Page, Section } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import type { PageProps } from "../../../shell/router";
import { isVotingOver } from "../timeline";
import { Downloads } from "./downloads";
import { ReceiptCheck } from "./receipt-check";
import { ResultCheck } from "./result-check";
import { RulesCheck } from "./rules-check";
import { useVerifier } from "./use-verifier";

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
      <Await of={proposal} fallback={<Skeleton rows={3} lines={3} />}>
        {(data) => (hasAnswer ? <Checks proposal={data} result={result.data} /> : <Skeleton rows={3} lines={3} />)}
      </Await>
    </Page>
  );
}

function Checks({ proposal, result }: { proposal: Schemas["Proposal"]; result: Schemas["ResultView"] | null }) {
  const verifier = useVerifier(proposal, result);
  if (!canHash()) {
    return <Notice>{text("needs-https")}</Notice>;
  }
  return (
    <>
      <Section title={text(result ? "count" : "hashes")}>
        {result && verifier ? (
          <ResultCheck proposal={proposal} result={result} verifier={verifier} />
        ) : (
          <RulesCheck proposal={proposal} />
        )}
      </Section>
      <Section title={text("receipt")}>
        <ReceiptCheck proposal={proposal} verifier={verifier} />
      </Section>
      {result && (
        <Section title={text("archive")}>
          <Downloads id={proposal.id} isSecret={!!proposal.rules?.secret} />
        </Section>
      )}
    </>
  );
}
