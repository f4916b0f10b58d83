// The paper ballots in a letter. Non-secret ones carry the name; secret ones are separate, anonymous slips.
import "../../chunks/ballot";
import type { Schemas } from "../../../api/types";
import { BALLOT_KINDS } from "../../../ballots/kinds";
import { choiceName } from "../../../i18n/choice-name";
import { messages } from "../../../i18n/messages";
import { formatAmount, unitWeight } from "../../../i18n/weights";
import { hasOwnOptions } from "../core/subject/subjects";
import type { Item, Meeting } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { ItemTitle } from "./item-title";
import { FillInLines, formatInFull, PrintoutHeader } from "./printout-header";
import type { Person } from "./recipients";

const text = messages<typeof import("../../../i18n/meeting-print.en.json")>("meeting-print");

/** Splits a weight into slips of 1, 10, 100 and so on, so that a slip's weight does not identify the voter. */
function slipsOf(weight: string): string[] {
  return [...weight].flatMap((digit, i) =>
    Array.from({ length: Number(digit) }, () => "1".padEnd(weight.length - i, "0")),
  );
}

export function PaperBallots({ live, zone, person }: { live: LiveMeeting; zone: string; person: Person }) {
  const { meeting } = live;
  const scale = live.space ?? live.scale;
  const isPostal = meeting.details.form === "POSTAL";
  const nonSecret = meeting.items.filter(({ voting }) => voting && !voting.rules?.secret);
  const secret = meeting.items.filter(({ voting }) => voting?.rules?.secret);
  const end = formatInFull(meeting.details.endsAt, zone);
  const slips = ({ voting }: Item) => slipsOf(voting?.rules?.oneMemberOneVote ? `${unitWeight(scale)}` : person.weight);
  return (
    <>
      {(nonSecret.length > 0 || (isPostal && secret.length > 0)) && (
        <section class="paper">
          <PrintoutHeader live={live} zone={zone} title={text("ballot", { name: person.name })} />
          <p>
            {isPostal ? text("ballot.return", { end }) : text("ballot.bring")} {text("ballot.online")}{" "}
            {secret.length > 0 && text(isPostal ? "ballot.envelope" : "ballot.urn")}
          </p>
          {nonSecret.map((item) => (
            <Slip key={item.id} meeting={meeting} item={item} mark={isPostal ? "" : person.name} />
          ))}
          {isPostal && <FillInLines labels={[text("sign.date"), text("sign")]} />}
        </section>
      )}
      {isPostal && secret.length > 0 && (
        <section class="paper">
          <PrintoutHeader live={live} zone={zone} title={text("slips")} />
          <p>{text("slips.how")}</p>
          {secret.flatMap((item) =>
            slips(item).map((weight, i) => (
              <Slip
                key={`${item.id}${i}`}
                meeting={meeting}
                item={item}
                mark={text("slip.weight", { weight: formatAmount(weight, scale) })}
              />
            )),
          )}
        </section>
      )}
    </>
  );
}

function Slip({ meeting, item, mark }: { meeting: Meeting; item: Item; mark: string }) {
  return (
    <div class="slip">
      <div class="with-badge">
        <ItemTitle item={item} number={meeting.items.indexOf(item) + 1} />
        <bdi>{mark}</bdi>
      </div>
      {item.voting && hasOwnOptions(item) && <p>{howToMark(item.voting)}</p>}
      <ul class="boxes">
        {item.text.choices.map((choice) => (
          <li key={choice}>
            <bdi>{choiceName(choice)}</bdi>
          </li>
        ))}
      </ul>
    </div>
  );
}

function howToMark({ system, rules }: Schemas["MeetingRules"]): string {
  const kind = BALLOT_KINDS[system as keyof typeof BALLOT_KINDS];
  const maxApprovals = Number(rules?.method?.mostApprovals ?? 0);
  if (kind === "several" || kind === "budget") {
    return maxApprovals > 0 ? text("mark.most", { most: maxApprovals }) : text("mark.several");
  }
  return text(`mark.${kind}`, { most: Number(rules?.method?.most ?? 10) });
}
