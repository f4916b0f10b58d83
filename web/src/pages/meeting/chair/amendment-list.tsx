import { api } from "../../../api/client";
import { ActionButton } from "../../../components/form/action-button";
import { TextArea } from "../../../components/form/field";
import { FormButton } from "../../../components/form/form-button";
import { confirm } from "../../../components/overlay/dialog";
import { messages } from "../../../i18n/messages";
import { AmendmentButton } from "../core/subject/amendment-button";
import { baseTextOf } from "../core/subject/subjects";
import { WordingDiff } from "../core/subject/wording-diff";
import type { Amendment, Item } from "../core/types";
import { reloadAndRethrow } from "../register/officer-input";
import { MemberName, type OfficerProps } from "../register/with-register";
import { isUndecided } from "./order";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

interface Props extends OfficerProps {
  item: Item;
  /** Makes an amendment the meeting's current subject. Set only if its item is the current one. */
  call?(subjectId: string): Promise<void>;
}

/** An item's amendments with the chair's decisions, including those that conflict with an adopted one. */
export function AmendmentList(props: Props) {
  const { item, register, call } = props;
  return (
    <>
      {item.amendments.map(
        (one) =>
          one.state !== "WITHDRAWN" && (
            <div key={one.id} class="ballot-paper">
              <p class="quiet small">
                {meetingText(`amendment.${one.state === "VOTING" ? "ADMITTED" : one.state}`)} ·{" "}
                <MemberName id={one.moverId} register={register} />
              </p>
              <WordingDiff before={baseTextOf(item, one)} after={one.text} />
              {one.reason && <blockquote dir="auto">{one.reason}</blockquote>}
              <div class="entry-actions">
                {call && ["ADMITTED", "VOTING", "REJECTED"].includes(one.state) && (
                  <ActionButton
                    kind={one.state === "ADMITTED" ? "small primary" : "small"}
                    onPress={() => call(one.id)}
                  >
                    {text("call")}
                  </ActionButton>
                )}
                {isUndecided(one) && one.state !== "VOTING" && <AmendmentDecisionButtons {...props} amendment={one} />}
              </div>
            </div>
          ),
      )}
    </>
  );
}

function AmendmentDecisionButtons({ live, item, amendment, call }: Props & { amendment: Amendment }) {
  const path = { id: live.meeting.id, amendmentId: amendment.id };
  const decide = async (decision: "ADMIT" | "REFUSE" | "ADOPT", reason?: string) => {
    const body = { decision, textHash: amendment.text.hash, ...(reason && { reason }) };
    const request = api.post("/api/v1/meetings/{id}/amendments/{amendmentId}/decision", { path, body });
    live.apply((await request.catch(reloadAndRethrow(live))).data);
  };
  const admit = async () => {
    await decide("ADMIT");
    await call?.(amendment.id);
  };
  const changes = <WordingDiff before={baseTextOf(item, amendment)} after={amendment.text} />;
  const others = item.amendments.filter((one) => one !== amendment && isUndecided(one)).length;
  const adoption = (
    <>
      {changes}
      <p>
        {text("adopt.hint")} {others > 0 && text("adopt.others", { number: others })}
      </p>
    </>
  );
  const adopt = async () =>
    (await confirm({ title: text("adopt"), body: adoption, action: text("adopt") })) && decide("ADOPT");
  const withdraw = async () => {
    const label = meetingText("withdraw");
    if (await confirm({ title: label, body: changes, action: label, isDangerous: true })) {
      live.apply((await api.delete("/api/v1/meetings/{id}/amendments/{amendmentId}", { path })).data);
    }
  };
  const { isChair } = live.offices;
  return (
    <>
      {isChair && amendment.state === "PROPOSED" && (
        <ActionButton kind="small primary" onPress={admit}>
          {text("admit")}
        </ActionButton>
      )}
      {isChair && (
        <FormButton
          label={text("refuse")}
          title={text("refuse")}
          isDangerous
          draft={`refusal/${amendment.id}`}
          onSubmit={({ reason }) => decide("REFUSE", reason)}
        >
          {changes}
          <p>{text("refuse.hint")}</p>
          <TextArea name="reason" label={text("refuse.reason")} required />
        </FormButton>
      )}
      {isChair && call && amendment.state !== "OUTDATED" && (
        <ActionButton kind="small" onPress={adopt}>
          {text("adopt")}
        </ActionButton>
      )}
      {amendment.votes.length === 0 && (
        <>
          <AmendmentButton live={live} item={item} amendment={amendment} />
          <ActionButton kind="small" onPress={withdraw}>
            {meetingText("withdraw")}
          </ActionButton>
        </>
      )}
    </>
  );
}
