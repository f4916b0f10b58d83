import { useState } from "preact/hooks";
import { ChoiceSummary } from "../../../ballots/choice-summary";
import { readDraft, removeDraft } from "../../../components/form/drafts";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { inRegisterOrder } from "../register/register-order";
import { ShortList } from "../register/short-list";
import type { Register } from "../register/use-register";
import { MemberName } from "../register/with-register";
import type { PaperVote } from "./paper-vote";
import { type SheetValues, takingPart } from "./sheet-values";
import { sheetDraftKey } from "./use-sheet-input";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** Shows a teller's unsent entries for a vote that has ended meanwhile, until the teller discards them. */
export function LostInput({ vote, register }: { vote: PaperVote; register: Register }) {
  const [typed, setTyped] = useState(() => readDraft<SheetValues>(sheetDraftKey(vote.id)));
  if (!typed || takingPart(typed).length === 0) {
    return null;
  }
  const discard = () => {
    removeDraft(sheetDraftKey(vote.id));
    setTyped(null);
  };
  const remedy = (
    <button type="button" class="button small" onClick={discard}>
      {text("sheet.lost.discard")}
    </button>
  );
  const details = (
    <>
      {typed.isUrn &&
        [...vote.choices, text("blank")].map((label, i) => (
          <p key={i} class="with-badge">
            <bdi>{label}</bdi>
            <strong>{(i < vote.choices.length ? typed.totals[i] : typed.blank) || "–"}</strong>
          </p>
        ))}
      <ShortList of={inRegisterOrder([...takingPart(typed)], register)}>
        {(id) => {
          const choice = typed.isUrn ? undefined : typed.choices[id];
          return (
            <li key={id}>
              <MemberName id={id} register={register} />
              {choice !== undefined && <ChoiceSummary {...vote} choice={choice} />}
            </li>
          );
        }}
      </ShortList>
    </>
  );
  return <Notice {...{ remedy, details }}>{text("sheet.lost", { vote: vote.label })}</Notice>;
}
