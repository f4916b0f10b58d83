// Printable forms for counting the remaining votes by hand, with every value that must be typed in later.
import type { ComponentChildren } from "preact";
import { choiceName } from "../../../i18n/choice-name";
import { messages } from "../../../i18n/messages";
import type { Rules } from "../../../rules/presets";
import { votingSentences } from "../../../rules/voting-sentences";
import type { LiveMeeting } from "../core/use-meeting";
import { ItemTitle } from "./item-title";
import { FillInLines, PrintoutHeader } from "./printout-header";

const text = messages<typeof import("../../../i18n/meeting-print.en.json")>("meeting-print");

const SIDES = ["For", "Against", "Abstain"];

export default function CountSheets({ live, zone }: { live: LiveMeeting; zone: string }) {
  return (
    <section class="paper">
      <PrintoutHeader live={live} zone={zone} title={text("counts")} />
      {live.meeting.items.map(
        (item, i) =>
          item.voting &&
          !item.votes.at(-1)?.outcome && (
            <CountForm key={item.id} choices={item.text.choices}>
              <ItemTitle item={item} number={i + 1} />
              <p class="small">
                {votingSentences(handCountRules(item.voting.rules ?? {}), item.voting.system, live.scale, {
                  forMinutes: true,
                }).join(" ")}
              </p>
            </CountForm>
          ),
      )}
      <CountForm choices={SIDES}>
        <FillInLines labels={[text("counts.other")]} />
      </CountForm>
    </section>
  );
}

/** Leaves out the rules that do not affect a count by hand. */
function handCountRules(rules: Rules): Rules {
  const { inviteesEligible, ending, paper, delegation, secret, ...rest } = rules;
  return rest;
}

function CountForm({ choices, children }: { choices: readonly string[]; children: ComponentChildren }) {
  return (
    <div class="slip">
      {children}
      <ul class="boxes wide">
        {[...choices.map(choiceName), text("counts.blank")].map((choice) => (
          <li key={choice}>
            <bdi>{choice}</bdi>
          </li>
        ))}
      </ul>
      <FillInLines labels={[text("counts.without"), text("counts.excluded")]} />
      <FillInLines labels={[text("counts.time"), text("counts.first"), text("counts.second")]} />
    </div>
  );
}
