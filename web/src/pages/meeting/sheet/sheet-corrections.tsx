import { ChoiceSummary } from "../../../ballots/choice-summary";
import type { Choice } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import { ShortList } from "../register/short-list";
import type { Register } from "../register/use-register";
import { MemberName } from "../register/with-register";
import type { PaperVote } from "./paper-vote";
import { Totals } from "./sheet-summary";
import type { Sheet } from "./sheet-values";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** Shows the earlier values of entered paper ballots and totals that an officer has changed or removed. */
export function SheetCorrections({ sheet, vote, register }: { sheet: Sheet; vote: PaperVote; register: Register }) {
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
          <Totals totals={[...correctedUrn.urn.totals, correctedUrn.urn.blank]} vote={vote} />
        </>
      )}
      <ShortList of={corrections}>
        {(row) => (
          <li key={row.voterId + row.enteredBy}>
            <div>
              {name(row.voterId)}
              {officers(row.removed, row)}
            </div>
            {row.choice !== null && <ChoiceSummary {...vote} choice={row.choice as Choice} />}
          </li>
        )}
      </ShortList>
    </section>
  );
}
