import { useState } from "preact/hooks";
import { ChoiceSummary } from "../../../ballots/choice-summary";
import { Button } from "../../../components/form/button";
import { readDraft, removeDraft } from "../../../components/form/drafts";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { inRegisterOrder } from "../register/register-order";
import { ShowMoreList } from "../register/show-more-list";
import type { MemberRegister } from "../register/use-register";
import { MemberName } from "../register/with-register";
import type { PaperVote } from "./paper-vote";
import { enteredVoterIds, type SheetValues } from "./sheet-values";
import { sheetDraftKey } from "./use-sheet-input";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** Shows a teller's unsent entries for a vote that has ended meanwhile, until the teller discards them. */
export function UnsentSheetNotice({ vote, register }: { vote: PaperVote; register: MemberRegister }) {
  const [typed, setTyped] = useState(() => readDraft<SheetValues>(sheetDraftKey(vote.id)));
  if (!typed || enteredVoterIds(typed).length === 0) {
    return null;
  }
  const discard = () => {
    removeDraft(sheetDraftKey(vote.id));
    setTyped(null);
  };
  const remedy = <Button kind="small" label={text("sheet.lost.discard")} onClick={discard} />;
  const details = (
    <>
      {typed.isUrn &&
        [...vote.choices, text("blank")].map((label, i) => (
          <p key={i} class="with-badge">
            <bdi>{label}</bdi>
            <strong>{(i < vote.choices.length ? typed.totals[i] : typed.blank) || "–"}</strong>
          </p>
        ))}
      <ShowMoreList of={inRegisterOrder([...enteredVoterIds(typed)], register)}>
        {(id) => {
          const choice = typed.isUrn ? undefined : typed.choices[id];
          return (
            <li key={id}>
              <MemberName id={id} register={register} />
              {choice !== undefined && <ChoiceSummary {...vote} choice={choice} />}
            </li>
          );
        }}
      </ShowMoreList>
    </>
  );
  return <Notice {...{ remedy, details }}>{text("sheet.lost", { vote: vote.label })}</Notice>;
}
