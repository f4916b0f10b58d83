import "../../../chunks/plan";
import { api } from "../../../../api/client";
import { evictResponse } from "../../../../api/queries";
import { useIdempotencyKey } from "../../../../api/use-idempotency-key";
import { ActionButton } from "../../../../components/form/action-button";
import { Button } from "../../../../components/form/button";
import { confirm } from "../../../../components/overlay/dialog";
import { toast } from "../../../../components/overlay/toast";
import { Disclosure } from "../../../../components/page/disclosure";
import { messages } from "../../../../i18n/messages";
import { navigate } from "../../../../shell/router";
import { WithSpaceFacts } from "../../agenda/with-space-facts";
import type { LiveMeeting } from "../../core/use-meeting";
import { reloadAndRethrow } from "../../register/officer-input";
import { ShowMoreList } from "../../register/show-more-list";
import { type OfficerProps, WithRegister } from "../../register/with-register";
import { RehearseButton } from "../copy-buttons";
import { explainRefusal } from "../plan-errors";
import { PlanSummary } from "./plan-summary";
import { PlanWarnings } from "./plan-warnings";

const text = messages<typeof import("../../../../i18n/meeting-plan.en.json")>("meeting-plan");
const writeText = messages<typeof import("../../../../i18n/write.en.json")>("write");

interface Props {
  live: LiveMeeting;
  onEdit(): void;
}

/** Shows a draft and who gets a mail or a letter, and sends the notice. */
export default function PlanReview({ live, onEdit }: Props) {
  return (
    <WithSpaceFacts spaceId={live.meeting.spaceId}>
      {() => <WithRegister live={live}>{(register) => <Review {...{ live, register, onEdit }} />}</WithRegister>}
    </WithSpaceFacts>
  );
}

function Review({ live, register, onEdit }: Props & OfficerProps) {
  const { meeting, etag } = live;
  const { id } = meeting;
  const keyOf = useIdempotencyKey();
  const letters = register.people.filter(({ byMail }) => !byMail);
  const send = async () => {
    await api
      .post("/api/v1/meetings/{id}/notice", { path: { id }, ifMatch: etag, key: keyOf(etag) })
      .catch(reloadAndRethrow(live));
    evictResponse("/api/v1/meetings/{id}", { path: { id }, query: {} });
    toast(text("sent"));
    await navigate(letters.length > 0 ? `/m/${id}/letters` : `/m/${id}`, { replace: true });
  };
  const discard = async () => {
    if (await confirm({ title: writeText("discard.title"), action: writeText("discard"), isDangerous: true })) {
      await api.delete("/api/v1/meetings/{id}", { path: { id }, ifMatch: etag });
      await navigate(`/s/${live.space?.slug}/meetings`, { replace: true });
    }
  };
  return (
    <>
      <PlanSummary live={live} register={register} />
      <div>
        <p>
          <strong>{text("by-mail", { number: register.people.length - letters.length })}</strong>
        </p>
        {letters.length > 0 && (
          <Disclosure title={text("by-letter", { number: letters.length })}>
            {() => (
              <ShowMoreList of={letters}>
                {(one) => (
                  <li key={one.id}>
                    <bdi>{one.name}</bdi>
                  </li>
                )}
              </ShowMoreList>
            )}
          </Disclosure>
        )}
      </div>
      <PlanWarnings live={live} onEdit={onEdit} hasLetters={letters.length > 0} />
      <p class="quiet small">{text(meeting.details.form === "POSTAL" ? "final.postal" : "final")}</p>
      <div class="row">
        <ActionButton kind="primary" onPress={send} errorText={explainRefusal(meeting)}>
          {text("send")}
        </ActionButton>
        <Button label={text("change")} onClick={onEdit} />
        <RehearseButton live={live} />
        <ActionButton kind="danger" onPress={discard}>
          {writeText("discard")}
        </ActionButton>
      </div>
    </>
  );
}
