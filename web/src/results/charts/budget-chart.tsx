import type { ResultDocument, Rules } from "../../count/model";
import { Ratio } from "../../count/ratio";
import { messages } from "../../i18n/messages";
import { formatNumber } from "../../i18n/numbers";
import type { WeightScale } from "../../i18n/weights";
import { formatScoreWithUnit } from "../format";
import { SideIcon } from "../side-icon";
import { fractionOf } from "../view-model";
import { percent, xPercent } from "./geometry";

const text = messages<typeof import("../../i18n/result.en.json")>("result");

/** The chart of a budget vote: options use up the money in order of support, and unfunded ones show why. */
export function BudgetChart({ result, rules, scale }: { result: ResultDocument; rules: Rules; scale: WeightScale }) {
  const offers = result.spending ?? [];
  const budget = BigInt(rules.method?.budget ?? offers[0]?.left ?? 0);
  const cumulativeCosts = offers.map(({ cost, left }) => budget - BigInt(left) + BigInt(cost));
  const whole = Ratio.of([budget, 1n, ...cumulativeCosts].reduce((most, one) => (one > most ? one : most)));
  const end = fractionOf(Ratio.of(budget), whole);
  return (
    <figure class="spending">
      <ol>
        {offers.map(({ choice, support, cost, left, answer, tieBreak }) => {
          const start = fractionOf(Ratio.of(budget - BigInt(left)), whole);
          const width = fractionOf(Ratio.of(BigInt(cost)), whole);
          const isFunded = answer === "FUNDED";
          return (
            <li key={choice} class={isFunded ? "funded" : "refused"}>
              <span class="label">
                <SideIcon tone={isFunded ? "for" : "abstain"} icon={isFunded ? "check" : "close"} />
                <span dir="auto">{result.scores[choice - 1]?.label}</span>
              </span>
              <strong class="value">{formatNumber(cost)}</strong>
              <svg width="100%" height="18" aria-hidden="true">
                <rect class="missing" x={xPercent(0, end)} width={percent(end)} height="18" rx="4" />
                <rect class="spent" x={xPercent(0, start)} width={percent(start)} height="18" rx="4" />
                {answer !== "NOT_APPROVED" && (
                  <rect class="part" x={xPercent(start, width)} width={percent(width)} y="1" height="16" rx="4" />
                )}
              </svg>
              <span class="quiet small">
                {text(`offer.${answer}`, {
                  votes: formatScoreWithUnit(Ratio.parse(support), scale),
                  left: BigInt(left),
                })}
                {tieBreak && ` ${text("offer.tie")}`}
              </span>
            </li>
          );
        })}
      </ol>
      <figcaption class="quiet small">{text("spending.scale", { budget })}</figcaption>
    </figure>
  );
}
