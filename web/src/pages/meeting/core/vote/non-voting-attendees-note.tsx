import { messages } from "../../../../i18n/messages";
import type { Floor } from "../types";

const text = messages<typeof import("../../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** Says why an open vote has fewer voters than attendees: exclusions, lapsed proxies or late arrivals. */
export function NonVotingAttendeesNote({ floor: { vote, attendance } }: { floor: Floor }) {
  if (vote?.phase !== "ACTIVE") {
    return null;
  }
  const { excluded, represented } = vote.leftOut;
  const late = (attendance?.people ?? 0) - vote.of - excluded - represented;
  const reasons = [
    excluded > 0 && text("left-out.excluded", { number: excluded }),
    represented > 0 && text("left-out.represented", { number: represented }),
    late > 0 && text("left-out.late", { number: late }),
  ].filter(Boolean);
  return reasons.length === 0 ? null : <p class="quiet left-out">{reasons.join(" ")}</p>;
}
