// Builds the attendance section of the minutes: who could vote, who voted, and who was represented.
import type { Schemas } from "../../api/types";
import type { ResultDocument } from "../../count/model";
import { language } from "../../i18n/language";
import { messages } from "../../i18n/messages";
import { formatList, formatNumber } from "../../i18n/numbers";
import { formatAmount, unitWeight } from "../../i18n/weights";
import { type Block, keepTogether, MAX_ROWS_ON_A_PAGE, paragraphs, tables } from "./blocks";
import type { Participant } from "./participants";

const text = messages<typeof import("../../i18n/minutes.en.json")>("minutes");

/** Above this number, people are listed in running text, which takes far fewer pages than a table. */
const MAX_ROWS = 30;

const nameOf = (name: string | null) => name ?? text("closed-account");

export function attendanceSection(
  proposal: Schemas["Proposal"],
  { eligible, cast }: ResultDocument,
  participants: readonly Participant[] | null,
  namesOnly: boolean,
): Block[] {
  const weightOfOneVote = unitWeight(proposal);
  const unit = proposal.weightUnit ?? text("weight");
  const formatCountAndWeight = (count: string, weight: string) =>
    BigInt(weight) === BigInt(count) * weightOfOneVote
      ? formatNumber(count)
      : text("people", { number: formatNumber(count), unit, weight: formatAmount(weight, proposal) });
  const represented = eligible.represented ?? participants?.filter(({ proxies }) => proxies.length > 0).length;
  const rowIfPositive = (name: string, count: string | number = 0) =>
    Number(count) > 0 ? [[name, formatNumber(count)]] : [];
  const rows = [
    [text("eligible"), formatCountAndWeight(eligible.voters, eligible.weight)],
    ...(eligible.present && proposal.meeting?.form !== "POSTAL"
      ? [[text("present"), formatCountAndWeight(eligible.present.voters, eligible.present.weight)]]
      : []),
    [text("cast"), formatCountAndWeight(cast.ballots, cast.weight)],
    ...rowIfPositive(text("proxy-ballots"), eligible.proxyBallots),
    ...rowIfPositive(text("represented"), represented),
  ];
  const blocks = [
    ...keepTogether([
      { type: "HEADING", text: text("attendance") },
      { type: "FACTS", rows },
    ]),
    ...(participants ? participantList(participants, proposal, unit, namesOnly) : paragraphs(text("too-many"))),
  ];
  return (participants?.length ?? 0) <= MAX_ROWS_ON_A_PAGE ? keepTogether(blocks) : blocks;
}

function participantList(
  participants: readonly Participant[],
  proposal: Schemas["Proposal"],
  unit: string,
  namesOnly: boolean,
): Block[] {
  const hasWeights = !namesOnly && participants.some(({ weight }) => weight !== unitWeight(proposal));
  const { compare } = new Intl.Collator(language());
  const sorted = participants
    .map(({ name, weight, proxies }) => ({
      name: nameOf(name),
      isRepresented: proxies.length > 0,
      proxy: namesOnly || proxies.length === 0 ? [] : [text("by", { names: formatList(proxies.map(nameOf)) })],
      weight: hasWeights ? [formatAmount(weight, proposal)] : [],
    }))
    .sort((one, other) => compare(one.name, other.name));
  if (hasWeights && sorted.length <= MAX_ROWS) {
    return tables([
      [text("name"), text("attendance"), unit],
      ...sorted.map(({ name, proxy, weight }) => [name, proxy[0] ?? text("in-person"), ...weight]),
    ]);
  }
  return (["roll.voted", "represented"] as const).flatMap((key): Block[] => {
    const names = sorted
      .filter(({ isRepresented }) => isRepresented === (key === "represented"))
      .map(({ name, proxy, weight }) => {
        const notes = [...weight, ...proxy].join("; ");
        return notes ? `${name} (${notes})` : name;
      });
    return names.length === 0
      ? []
      : [
          { type: "SUBHEADING", text: hasWeights ? `${text(key)} (${unit})` : text(key) },
          ...paragraphs(names.join(" · ")),
        ];
  });
}
