// Confirmation dialogs for tellers, before a vote is counted with some or all of its paper ballots missing.
import { confirm } from "../../../components/overlay/dialog";
import { messages } from "../../../i18n/messages";
import { inRegisterOrder } from "../register/register-order";
import { ShowMoreList } from "../register/show-more-list";
import type { MemberRegister } from "../register/use-register";
import { MemberName } from "../register/with-register";
import { uncountedVoters, type waiverLosses } from "./sheet-checks";
import type { TellerSheet } from "./sheet-values";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/**
 * Asks before confirming a sheet that omits voters; false if canceled. An empty sheet (a request to count without
 * paper) needs no question, because its page explains it.
 */
export async function confirmUncountedVoters(sheet: TellerSheet, register: MemberRegister): Promise<boolean> {
  const uncounted = sheet.rows.length === 0 ? [] : uncountedVoters(sheet);
  const body = (
    <>
      <p>
        {text("doubt.missing", { count: uncounted.length })} {text("confirm.final")}
      </p>
      <ShowMoreList of={inRegisterOrder(uncounted, register)}>
        {(id) => (
          <li key={id}>
            <MemberName id={id} register={register} />
          </li>
        )}
      </ShowMoreList>
    </>
  );
  return uncounted.length === 0 || confirm({ title: text("confirm.question"), body, action: text("confirm.anyway") });
}

/** Asks before counting the vote without any paper ballots; false if canceled. */
export function confirmWaiver(
  sheet: TellerSheet,
  losses: ReturnType<typeof waiverLosses>,
  register: MemberRegister,
): Promise<boolean> {
  const { ballots, tellerId, needsSecond } = losses;
  const uncounted = uncountedVoters({ ...sheet, rows: [] }).length;
  const body = (
    <>
      {tellerId && (
        <p>
          <strong>{text.with("waive.begun", { name: <MemberName id={tellerId} register={register} /> })}</strong>
        </p>
      )}
      {ballots > 0 && <p>{text("waive.ballots", { number: ballots })}</p>}
      <p>
        {uncounted > 0 && `${text("doubt.missing", { count: uncounted })} `}
        {text(needsSecond ? "waive.second" : "confirm.final")}
      </p>
    </>
  );
  return confirm({ title: text("waive"), body, action: text("waive"), isDangerous: ballots > 0 || tellerId !== null });
}
