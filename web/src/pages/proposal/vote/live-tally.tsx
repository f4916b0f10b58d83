// The live tally of a running vote, with its thresholds.

import { useEffect, useRef, useState } from "preact/hooks";
import type { useLiveTally } from "../../../api/live-tally";
import type { Schemas } from "../../../api/types";
import { ErrorNotice } from "../../../components/loading/error-notice";
import { Section } from "../../../components/page/page";
import { RelativeTime } from "../../../components/text/time";
import { choiceName } from "../../../i18n/choice-name";
import { messages } from "../../../i18n/messages";
import { formatWeight, unitWeight } from "../../../i18n/weights";
import { ScoreChart } from "../../../results/charts/score-chart";
import { withShortAmounts } from "../../../results/format";
import { describeThreshold, ThresholdList } from "../../../results/threshold-list";
import { modelOfTally } from "../../../results/view-model";
import { ballotSpecOf, isSealed } from "./ballot-spec";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");
const resultText = messages<typeof import("../../../i18n/result.en.json")>("result");
/** Announce changes at most this often. */
const ANNOUNCE_INTERVAL_MS = 30_000;
/** A tally older than this is shown with its age. */
const STALE_AFTER_MS = 120_000;

interface Props {
  proposal: Schemas["Proposal"];
  live: ReturnType<typeof useLiveTally>;
}

export function LiveTally({ proposal, live: { tally, problem } }: Props) {
  const { system, rules } = ballotSpecOf(proposal);
  const [isExact, setExact] = useState(false);
  if (isSealed(proposal)) {
    return <p class="quiet folds">{text("standing.hidden")}</p>;
  }
  if (tally === null) {
    return problem && <ErrorNotice problem={problem} />;
  }
  const model = { ...modelOfTally(tally, system, rules, proposal), withdrawn: proposal.withdrawn };
  const short = withShortAmounts(model);
  // Lists only thresholds that need attention. A yes/no vote's chart already shows the majority.
  const thresholdsToShow = model.thresholds.filter(
    (one) => !(system === "basic" && one.name === "approval") && (!one.holds || !describeThreshold(one).isGood),
  );
  const isStale = problem !== null || Date.now() - Date.parse(tally.asOf) > STALE_AFTER_MS;
  return (
    <>
      {tally.ballots > 0 && (
        <Section title={text("standing")}>
          <div class="card stack">
            <ScoreChart model={isExact ? model : short} />
            <ThresholdList thresholds={thresholdsToShow} rules={rules} />
            <p class="quiet small">
              {text("standing.ballots", { count: tally.ballots })}
              {model.cast !== BigInt(tally.ballots) * unitWeight(proposal) && (
                <> · {text("standing.weight", { weight: formatWeight(tally.weight, proposal) })}</>
              )}
              {isStale && <> · {text.with("standing.as-of", { when: <RelativeTime at={tally.asOf} /> })}</>}
              {short !== model && (
                <>
                  {" "}
                  ·{" "}
                  <button type="button" class="link" aria-pressed={isExact} onClick={() => setExact(!isExact)}>
                    {resultText("exact")}
                  </button>
                </>
              )}
            </p>
          </div>
        </Section>
      )}
      <TallyAnnouncer tally={tally} />
    </>
  );
}

/** Announces changes to screen readers, but not the first tally, which is on the page anyway. */
function TallyAnnouncer({ tally }: { tally: Schemas["TallyView"] }) {
  const [announcement, announce] = useState("");
  const last = useRef({ at: 0, ballots: -1 });
  useEffect(() => {
    if (tally.ballots === last.current.ballots) {
      return;
    }
    const speak = () => {
      const isFirst = last.current.ballots < 0;
      last.current = { at: Date.now(), ballots: tally.ballots };
      if (!isFirst) {
        const leader = tally.scores.find(({ choice }) => choice === tally.leading)?.label;
        const count = text("standing.ballots", { count: tally.ballots });
        announce(leader ? `${count}. ${text("standing.leads", { name: choiceName(leader) })}` : count);
      }
    };
    const timer = setTimeout(speak, Math.max(0, last.current.at + ANNOUNCE_INTERVAL_MS - Date.now()));
    return () => clearTimeout(timer);
  }, [tally]);
  return (
    <p class="hidden" role="status">
      {announcement}
    </p>
  );
}
