import type { Schemas } from "../../../api/types";
import type { Verification } from "../../../audit/verify/verify-vote";
import { ActionButton } from "../../../components/form/action-button";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { formatWeight } from "../../../i18n/weights";
import { Discrepancies } from "./discrepancies";
import { FindingList, Hash } from "./findings";
import type { Verifier } from "./use-verifier";

const text = messages<typeof import("../../../i18n/check.en.json")>("check");

interface Props {
  proposal: Schemas["Proposal"];
  result: Schemas["ResultView"];
}

/** Verifies a decided vote in the browser, and gives one verdict. */
export function ResultCheck({ verifier: { outcome, percent, run }, ...vote }: Props & { verifier: Verifier }) {
  return (
    <div class="stack">
      <p>{text("count.hint", { count: Number(vote.result.result.cast.ballots) })}</p>
      <div role="status">{outcome && <Verdict {...vote} {...outcome} />}</div>
      {outcome === null && (
        <div class="row">
          <ActionButton kind="primary" onPress={run}>
            {text("count.begin")}
          </ActionButton>
          {percent !== null && <progress max={100} value={percent} aria-label={text("count")} />}
        </div>
      )}
    </div>
  );
}

function Verdict({ proposal, result: { result, resultHash }, findings, read }: Props & Verification) {
  if (read === null || findings.wrong.size > 0) {
    return <Discrepancies verdict={text("failed")} findings={findings} />;
  }
  const { ballots, weight } = result.cast;
  const counted = [
    { title: text("count.sum", { count: Number(ballots), weight: formatWeight(BigInt(weight), proposal) }) },
    ...(read.secret ? [{ title: text("encrypted") }] : []),
    { title: text("count.result") },
  ];
  const logged = [
    { title: text("wording"), more: <Hash of={result.rulesHash} /> },
    { title: text("electorate"), more: <Hash of={result.electorateRoot} /> },
    { title: text("ballots") },
    { title: text("result"), more: <Hash of={resultHash} /> },
  ];
  const isProved = read.isLogged && !findings.isUnsigned;
  return (
    <div class="stack">
      <Notice icon={isProved ? "check" : "alert"} tone={isProved ? "good" : "info"}>
        <p>
          <strong>{text(isProved ? "verified" : read.isLogged ? "unsigned" : "unlogged")}</strong>
        </p>
      </Notice>
      <FindingList of={[...(isProved ? logged : []), ...counted].map((one) => ({ ...one, isRight: true }))} />
    </div>
  );
}
