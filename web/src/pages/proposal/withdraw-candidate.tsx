import { api } from "../../api/client";
import type { Schemas } from "../../api/types";
import { Options, Select } from "../../components/form/field";
import { FormButton } from "../../components/form/form-button";
import { noneOption, optionNumbers } from "../../count/model";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/proposal.en.json")>("proposal");

interface Props {
  proposal: Schemas["Proposal"];
  onWithdrawn(all: number[]): void;
}

/** The admins' button and dialog that take a candidate out of an election. */
export default function WithdrawCandidate({ proposal: { id, choices, rules, withdrawn = [] }, onWithdrawn }: Props) {
  const noneChoice = noneOption(rules ?? {}, choices.length);
  const standing = optionNumbers(choices.length).filter(
    (option) => option !== noneChoice && !withdrawn.includes(option),
  );
  const send = async ({ choice = "" }) => {
    const { data } = await api.put("/api/v1/proposals/{id}/withdrawals/{choice}", {
      path: { id, choice: Number(choice) },
    });
    onWithdrawn(data.withdrawn);
  };
  return standing.length === 0 ? null : (
    <FormButton
      label={text("candidate.withdraw")}
      title={text("candidate.withdraw")}
      action={text("candidate.confirm")}
      isDangerous
      onSubmit={send}
    >
      <Select name="choice" label={text("candidate.who")} hint={text("candidate.hint")} required>
        <option value="" />
        <Options of={standing} label={(option) => choices[option - 1]} />
      </Select>
    </FormButton>
  );
}
