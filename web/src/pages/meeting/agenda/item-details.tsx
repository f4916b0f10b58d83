import "../../chunks/item";
import { Checkbox } from "../../../components/form/checkbox";
import { FoldedFields } from "../../../components/form/folded-fields";
import { messages } from "../../../i18n/messages";
import { hasOptions } from "../../write/draft-rules";
import { WeightsWarning } from "../../write/publish/draft-notice";
import { revealsBallots } from "../../write/publish/electorate-rules";
import { BodyField } from "../../write/text-fields";
import { SystemField } from "../../write/vote/kind-fields";
import { OptionFields } from "../../write/vote/option-fields";
import { VoteSettings } from "../../write/vote/vote-settings";
import { PersonPicker } from "../register/person-picker";
import type { MemberRegister } from "../register/use-register";
import { findMembers } from "./find-members";
import { approvalOf, withSystem } from "./item-kinds";
import { itemLabels } from "./item-labels";
import { type ItemValues, itemRules } from "./item-values";
import { useSpaceFacts } from "./with-space-facts";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");

interface Props {
  path: string;
  item: ItemValues;
  register: MemberRegister | undefined;
  change(changed: Partial<ItemValues>): void;
}

/** An agenda item's voting system and options, and a collapsed part with its text, rules and excluded voters. */
export default function ItemDetails({ path, item, register, change }: Props) {
  const facts = useSpaceFacts();
  const { space, settings, size } = facts;
  const { system, isHeading } = item;
  const { rules, voters } = itemRules(item, facts);
  const approval = approvalOf(item, settings);
  const setRules = (changed: ItemValues["rules"]) => change({ rules: { ...item.rules, ...changed } });
  const marks = itemLabels(item, facts);
  const fields = { path, values: item, settings, change };
  return (
    <>
      {!isHeading && (
        <SystemField {...{ path, system }} onChange={(next) => change(withSystem(item, next, settings))} />
      )}
      {!isHeading && hasOptions(system) && <OptionFields {...{ path, system }} value={item} onChange={change} />}
      <FoldedFields title={[text(isHeading ? "item.text" : "item.more"), ...marks].join(" · ")}>
        <BodyField {...fields} />
        {!isHeading && (
          <>
            <VoteSettings {...fields} {...{ rules, size, voters }} scale={space} without={["approval", "visibility"]}>
              {(system === "basic" || (system === "election" && item.switches.includes("majority"))) && (
                <Checkbox
                  name={`${path}ofPresent`}
                  label={text("of-present")}
                  isOn={approval.base === "PRESENT_WEIGHT"}
                  onChange={(isOn) =>
                    setRules({ approval: { ...approval, base: isOn ? "PRESENT_WEIGHT" : "FOR_AGAINST" } })
                  }
                />
              )}
            </VoteSettings>
            <PersonPicker
              name={`${path}excluded`}
              label={text("excluded")}
              {...(register && { register })}
              find={(typed) => register?.search(typed) ?? findMembers(space.id, typed, "all")}
              multiple
              value={item.excluded}
              onChange={(excluded) => change({ excluded })}
            />
          </>
        )}
      </FoldedFields>
      {!isHeading && revealsBallots(rules, size) && (
        <WeightsWarning onOneVote={() => setRules({ oneMemberOneVote: true })} />
      )}
    </>
  );
}
