// Lists what is still missing when a meeting is ended, or its minutes are finished.
import type { Schemas } from "../../../../api/types";
import { messages } from "../../../../i18n/messages";
import { isVoidVote } from "../../core/subject/subjects";
import type { Floor, Item, Meeting } from "../../core/types";
import { titleOf } from "../vote-labels";

const text = messages<typeof import("../../../../i18n/meeting-minutes.en.json")>("meeting-minutes");

type Desk = Pick<Schemas["Desk"], "proxies" | "corrections">;

export function unfinishedBusiness(meeting: Meeting, floor: Floor | null, { proxies, corrections }: Desk): string[] {
  const entries = proxies.filter(({ confirmed }) => !confirmed).length + corrections.length;
  return [
    ...meeting.items.flatMap((item) =>
      unfinishedBusinessOf(item, floor).map((what) => `${titleOf(meeting, item)} – ${what}`),
    ),
    ...(entries > 0 ? [text("missing.desk", { number: entries })] : []),
  ];
}

function unfinishedBusinessOf({ id, voting, votes, amendments }: Item, floor: Floor | null): string[] {
  const pending = (floor?.votes ?? [])
    .filter(({ itemId, phase }) => itemId === id && phase !== "CLOSED" && phase !== "CANCELED")
    .map(({ phase }) => (phase === "PAPER" ? "sheet" : phase === "ACTIVE" || phase === "PENDING" ? "open" : "count"))
    .map((step) => text(`missing.${step}`));
  const last = votes.findLast((vote) => !isVoidVote(vote));
  const isUndecided = last === undefined || last.outcome === "NO_QUORUM" || last.outcome === "TIED";
  const waiting = amendments.filter(
    ({ state }) => state === "PROPOSED" || state === "ADMITTED" || state === "OUTDATED",
  );
  return [
    ...pending,
    ...(last?.secondRound && pending.length === 0 ? [text("missing.round")] : []),
    ...(voting && isUndecided && !last?.secondRound && pending.length === 0 ? [text("missing.decision")] : []),
    ...(waiting.length > 0 ? [text("missing.amendments", { number: waiting.length })] : []),
  ];
}
