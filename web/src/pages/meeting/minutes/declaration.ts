// Proposes the sentence with which the chair declares a result. The form and the minutes have the same one.
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { isVoidVote } from "../core/subject/subjects";
import type { Item } from "../core/types";
import type { LabelledVote } from "./vote-labels";

const text = messages<typeof import("../../../i18n/meeting-minutes.en.json")>("meeting-minutes");

/** The suggested declaration. Empty if the vote has no result or was repeated. */
export function proposedDeclaration({ voting }: Item, { vote, amendment, isRepeated }: LabelledVote): string {
  const { outcome, winners, secondRound } = vote;
  if (outcome === null || isVoidVote(vote) || isRepeated) {
    return "";
  }
  const isMotion = voting?.system === "basic" || voting?.system === "optimistic";
  const isElection = voting?.rules?.method?.seats !== undefined;
  const subject = amendment ? "amendment" : isMotion ? "motion" : isElection ? "election" : "options";
  const hasNames = subject === "election" || subject === "options";
  const declared = () => {
    if (outcome === "SURVEY_DONE") {
      return text("declare.survey");
    }
    if (hasNames && winners.length > 0) {
      return text(`declare.${subject}.won`, { names: formatList(winners), count: winners.length });
    }
    if (outcome === "SUCCEEDED") {
      // Earlier releases did not store the winners.
      return hasNames ? text("declare.counted") : text(`declare.${subject}.won`);
    }
    return outcome === "DEFEATED" || outcome === "VETOED" ? text(`declare.${subject}.lost`) : text("declare.nothing");
  };
  return secondRound ? `${declared()} ${text("declare.second-round")}` : declared();
}
