import { ActionButton } from "../../../components/form/action-button";
import type { ResultDocument } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import type { Verifier } from "./use-verifier";
import { Verdict } from "./verdict";

const text = messages<typeof import("../../../i18n/check.en.json")>("check");

interface Props {
  result: ResultDocument;
  verifier: Verifier;
}

/** Verifies a decided vote in the browser, and gives one verdict. */
export function ResultCheck({ result, verifier: { outcome, percent, run } }: Props) {
  return (
    <div class="stack">
      <p>{text("count.hint", { count: Number(result.cast.ballots) })}</p>
      <div role="status">{outcome && <Verdict result={result} {...outcome} />}</div>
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
