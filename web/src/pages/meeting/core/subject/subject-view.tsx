// The heading and text of an item or amendment, as phones and the projector show them.
import { Badge } from "../../../../components/text/badge";
import { messages } from "../../../../i18n/messages";
import type { FloorVote } from "../types";
import { NotInNotice } from "./item-badges";
import { ItemText } from "./item-text";
import { baseTextOf, hasOwnOptions, type Subject, withdrawnAmong } from "./subjects";
import { WordingDiff } from "./wording-diff";

const text = messages<typeof import("../../../../i18n/meeting.en.json")>("meeting");

interface SubjectHeadingProps {
  subject: Subject;
  vote: FloorVote | null;
}

/** The number and title of the subject that the chair has called, and the kind of its vote. */
export function SubjectHeading({ subject: { item, number, amendment }, vote }: SubjectHeadingProps) {
  return (
    <div class="subject-heading">
      <p class="above row">
        {text(amendment ? "amendment.of" : "item", { number })}
        {vote && vote.kind !== "FIRST" && <Badge tone="info">{text(`kind.${vote.kind}`)}</Badge>}
        {!item.inNotice && <NotInNotice />}
        {vote?.heldAt && <Badge tone="accent">{text("afterwards")}</Badge>}
      </p>
      <h2 dir="auto">{(amendment ?? item).text.title}</h2>
    </div>
  );
}

interface TextProps {
  subject: Pick<Subject, "item" | "amendment">;
  /** The wording of a vote, since a second round has fewer options than its item. */
  wording?: { body: string; choices: readonly string[]; withdrawn?: readonly number[] } | null;
}

export function SubjectText({ subject: { item, amendment }, wording }: TextProps) {
  if (amendment) {
    return <WordingDiff before={baseTextOf(item, amendment)} after={amendment.text} />;
  }
  const shown = wording ?? item.text;
  const withdrawn = wording?.withdrawn ?? withdrawnAmong(shown.choices, item);
  return (
    <>
      <ItemText of={shown} />
      {hasOwnOptions(item) && (
        <ul class="points">
          {shown.choices.map((choice, i) => (
            <li key={choice}>
              <bdi>{choice}</bdi> {withdrawn.includes(i + 1) && <Badge>{text("withdrawn")}</Badge>}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
