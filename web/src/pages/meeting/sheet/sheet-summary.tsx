import { ChoiceSummary } from "../../../ballots/choice-summary";
import { Notice } from "../../../components/page/notice";
import type { Choice } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import { formatAmount, formatWeight } from "../../../i18n/weights";
import { inRegisterOrder } from "../register/register-order";
import { ShowMoreList } from "../register/show-more-list";
import type { MemberRegister } from "../register/use-register";
import { MemberName } from "../register/with-register";
import { hasTicks, type PaperVote } from "./paper-vote";
import { type TellerSheet, totalsOf } from "./sheet-values";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

interface SheetSummaryProps {
  sheet: TellerSheet;
  vote: PaperVote;
  register: MemberRegister;
}

/** A read-only view of a vote's entered paper ballots, for the second officer to compare with the paper. */
export function SheetSummary({ sheet, vote, register }: SheetSummaryProps) {
  const { rows, urn, hands, weight, fewVoters } = sheet;
  const totals = urn ? [...urn.totals, urn.blank] : hasTicks(vote) ? totalsOf(sheet, vote.choices.length) : [];
  const byVoter = new Map(rows.map((row) => [row.voterId, row]));
  return (
    <>
      {fewVoters && !hands && <Notice>{text("urn.few")}</Notice>}
      <div class="card stack tight">
        <p class="quiet">
          {hands && `${text("hands")} · `}
          {text("sheet.sum", {
            people: rows.filter(({ setAside }) => !setAside).length,
            weight: formatWeight(weight, vote.scale),
          })}
        </p>
        <OptionTotals totals={totals} vote={vote} />
      </div>
      <ShowMoreList of={inRegisterOrder([...byVoter.keys()], register).flatMap((id) => byVoter.get(id) ?? [])}>
        {(row) => (
          <li key={row.voterId}>
            <div>
              <MemberName id={row.voterId} register={register} />{" "}
              <span class="quiet small">
                {row.setAside ? text("set-aside") : text("weight", { weight: formatWeight(row.weight, vote.scale) })}
              </span>
            </div>
            {row.choice !== null && <ChoiceSummary {...vote} choice={row.choice as Choice} />}
          </li>
        )}
      </ShowMoreList>
    </>
  );
}

/** Lists each option's total weight. An extra last total is for blank ballots. */
export function OptionTotals({ totals, vote }: { totals: readonly (string | bigint)[]; vote: PaperVote }) {
  return (
    <>
      {totals.map((total, i) => (
        <p key={i} class="with-badge">
          <bdi>{vote.choices[i] ?? text("blank")}</bdi>
          <strong>{formatAmount(total, vote.scale)}</strong>
        </p>
      ))}
    </>
  );
}
