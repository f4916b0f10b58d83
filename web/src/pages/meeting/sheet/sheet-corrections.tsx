import { ChoiceSummary } from "../../../ballots/choice-summary";
import type { Choice } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import { ShowMoreList } from "../register/show-more-list";
import type { MemberRegister } from "../register/use-register";
import { MemberName } from "../register/with-register";
import type { PaperVote } from "./paper-vote";
import { OptionTotals } from "./sheet-summary";
import type { TellerSheet } from "./sheet-values";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

interface Props {
  sheet: TellerSheet;
  vote: PaperVote;
  register: MemberRegister;
}

/** Shows the earlier values of entered paper ballots and totals that an officer has changed or removed. */
export function SheetCorrections({ sheet, vote, register }: Props) {
  const { corrections, correctedUrn } = sheet;
  const name = (id: string) => <MemberName id={id} register={register} />;
  const officers = (removed: boolean, { enteredBy, changedBy }: { enteredBy: string; changedBy: string }) => (
    <p class="quiet small">
      {text.with(removed ? "sheet.row-removed" : "sheet.row-changed", {
        author: name(enteredBy),
        name: name(changedBy),
      })}
    </p>
  );
  return corrections.length === 0 && !correctedUrn ? null : (
    <section class="card stack tight">
      <h3>{text("sheet.corrections")}</h3>
      {correctedUrn && (
        <>
          {officers(!sheet.urn, correctedUrn)}
          <OptionTotals totals={[...correctedUrn.urn.totals, correctedUrn.urn.blank]} vote={vote} />
        </>
      )}
      <ShowMoreList of={corrections}>
        {(row) => (
          <li key={row.voterId + row.enteredBy}>
            <div>
              {name(row.voterId)}
              {officers(row.removed, row)}
            </div>
            {row.choice !== null && <ChoiceSummary {...vote} choice={row.choice as Choice} />}
          </li>
        )}
      </ShowMoreList>
    </section>
  );
}
