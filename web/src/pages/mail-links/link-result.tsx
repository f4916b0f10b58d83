import { useEffect } from "preact/hooks";
import { Problem } from "../../api/problem";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Notice } from "../../components/page/notice";
import { messages } from "../../i18n/messages";
import { ResultView } from "../../results/result-view";

const text = messages<typeof import("../../i18n/link.en.json")>("link");

const POLL_INTERVAL_MS = 4000;
const NOT_YET = ["result-not-ready", "result-sealed"];

/** Shows a vote's result to a user who has opened a personal link. It shows totals, but no single ballots. */
export default function LinkResult({ proposal }: { proposal: Schemas["Proposal"] }) {
  const loaded = useGet("/api/v1/proposals/{id}/result", { path: { id: proposal.id } });
  const code = loaded.problem instanceof Problem ? loaded.problem.code : "";
  const isCounting = NOT_YET.includes(code);
  useEffect(() => {
    const timer = isCounting ? setInterval(loaded.reload, POLL_INTERVAL_MS) : undefined;
    return () => clearInterval(timer);
  }, [isCounting, loaded.reload]);
  if (isCounting || code === "no-result") {
    return (
      <Notice icon={isCounting ? "clock" : "close"}>{text(isCounting ? "result.waiting" : "result.canceled")}</Notice>
    );
  }
  return (
    <Await of={loaded} fallback={<Skeleton />}>
      {({ result, decidedBy }) => (
        <section class="card">
          <h2 class="hidden">{text("result")}</h2>
          <ResultView result={result} rules={proposal.rules ?? {}} decidedBy={decidedBy} scale={proposal} />
          <p class="after-result">
            <a href={`/p/${proposal.id}/check`}>{text("result.check")}</a>
          </p>
        </section>
      )}
    </Await>
  );
}
