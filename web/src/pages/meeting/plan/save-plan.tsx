// Saves the plan of a draft or a sent notice, and shows the consequences of a correction.

import { api } from "../../../api/client";
import { toast } from "../../../components/overlay/toast";
import { messages } from "../../../i18n/messages";
import { navigate } from "../../../shell/router";
import type { Meeting } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { reloadAndRethrow } from "../register/officer-input";
import type { MemberRegister } from "../register/use-register";
import { daysOfNotice, isRehearsal, NOTICE_DAYS } from "./plan-facts";
import type { Plan } from "./stored-plan";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");

/** Saves a draft or sends a correction. Fails if the meeting has changed since `live` was loaded. */
export async function savePlan(live: LiveMeeting, plan: Plan, reason = ""): Promise<Meeting> {
  const { id, state, items } = live.meeting;
  const request = { path: { id }, ifMatch: live.etag };
  // Drop the ids of items that another officer has removed, so that they are saved as new items.
  const known = plan.items.map(({ id, ...item }) =>
    id && items.some((one) => one.id === id) ? { ...item, id } : item,
  );
  const meeting = { ...plan, items: known };
  const { data } = await (state === "DRAFT"
    ? api.put("/api/v1/meetings/{id}", { ...request, body: meeting })
    : api.post("/api/v1/meetings/{id}/corrections", { ...request, body: { meeting, reason } })
  ).catch(reloadAndRethrow(live));
  live.apply(data);
  return data;
}

interface Props {
  meeting: Meeting;
  register: MemberRegister | undefined;
}

const letterCountOf = ({ meeting, register }: Props) =>
  isRehearsal(meeting) ? 0 : (register?.people.filter(({ byMail }) => !byMail).length ?? 0);

/** Says before a correction who gets a mail, how many need a new letter, and whether a new start is too soon. */
export function CorrectionConsequences({ newStart, ...props }: Props & { newStart: string | null | undefined }) {
  const isShort = newStart && daysOfNotice({ ...props.meeting.details, startsAt: newStart }) < NOTICE_DAYS;
  const letters = letterCountOf(props);
  return (
    <p>
      <strong>{text(isRehearsal(props.meeting) ? "rehearsal.hint" : "correct.mail")}</strong>{" "}
      {letters > 0 && text("correct.letters", { number: letters })}{" "}
      {isShort && text("short-notice", { days: NOTICE_DAYS })}
    </p>
  );
}

/** Confirms a correction with a toast, and opens the letters page if some must be printed again. */
export async function announceCorrection(meeting: Meeting, register: MemberRegister | undefined): Promise<void> {
  const hasLetters = letterCountOf({ meeting, register }) > 0;
  toast(text(hasLetters ? "correct.print" : "correct.done"));
  if (hasLetters) {
    await navigate(`/m/${meeting.id}/letters`);
  }
}
