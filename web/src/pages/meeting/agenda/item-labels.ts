import { messages } from "../../../i18n/messages";
import { approvalOf } from "./item-kinds";
import { type ItemValues, itemRules, type SpaceFacts } from "./item-values";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");
const writeText = messages<typeof import("../../../i18n/write.en.json")>("write");

/** Short labels for an item's documents and special settings. */
export function itemLabels(item: ItemValues, facts: SpaceFacts): string[] {
  const { secret, oneMemberOneVote } = itemRules(item, facts).rules;
  const files = item.body.match(/\]\(\/(?:files|images)\//g)?.length ?? 0;
  const ofVote = [
    secret && writeText("secret.on"),
    oneMemberOneVote && writeText("voters.one-vote"),
    approvalOf(item, facts.settings).base === "PRESENT_WEIGHT" && text("of-present"),
    item.excluded.length > 0 && text("mark.excluded", { number: item.excluded.length }),
  ];
  return [files > 0 && text("mark.files", { number: files }), ...(item.isHeading ? [] : ofVote)].flatMap(
    (mark) => mark || [],
  );
}
