import type { ComponentChildren } from "preact";
import { api } from "../../../api/client";
import { useIdempotencyKey } from "../../../api/use-idempotency-key";
import { ActionButton } from "../../../components/form/action-button";
import { Button } from "../../../components/form/button";
import { Dialog } from "../../../components/overlay/dialog";
import { RelativeTime, Time } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import { formatAmount, formatWeight, type WeightScale } from "../../../i18n/weights";
import { navigate } from "../../../shell/router";
import type { LiveMeeting } from "../core/use-meeting";
import { describeFieldErrors } from "../register/officer-input";
import type { VoteForecast } from "./vote-forecast";
import { type OpeningWarning, suggestsRehearsal } from "./vote-warnings";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const commonText = messages<typeof import("../../../i18n/common.en.json")>("common");

interface Props {
  live: LiveMeeting;
  warnings: readonly OpeningWarning[];
  forecast: VoteForecast;
  scale: WeightScale;
  onOpen(): Promise<unknown>;
  onClose(): void;
}

/** Lists the warnings before a vote opens, and offers a rehearsal if the chair seems to be trying it out. */
export function OpenVoteDialog({ live: { meeting, floor }, warnings, forecast, scale, onOpen, onClose }: Props) {
  const keyOf = useIdempotencyKey();
  const { startsAt } = meeting.details;
  const { measure = "PEOPLE", has = 0n, least = 0n } = forecast.shortfall ?? {};
  const ofQuorum = measure === "WEIGHT" ? scale : {};
  const sentences: Record<OpeningWarning, ComponentChildren> = {
    early: text.with("doubt.early", { when: <RelativeTime at={startsAt} />, time: <Time at={startsAt} /> }),
    nobody: text("doubt.nobody"),
    "no-quorum": text(`doubt.quorum.${measure}`, {
      has: formatAmount(has, ofQuorum),
      least: formatWeight(least, ofQuorum),
    }),
    waiting: text("doubt.waiting", { number: floor?.waiting ?? 0 }),
    again: text("again.hint"),
  };
  const rehearse = async () => {
    const request = { path: { id: meeting.id }, body: { kind: "REHEARSAL" as const }, key: keyOf(meeting.id) };
    const { data } = await api.post("/api/v1/meetings/{id}/copies", request);
    navigate(`/m/${data.id}/chair`);
  };
  const isRepeat = warnings.join() === "again";
  const mayRehearse = suggestsRehearsal(warnings, meeting);
  return (
    <Dialog title={text(isRepeat ? "open.AGAIN" : "open.question")} onClose={onClose}>
      {warnings.map((one) => (
        <p key={one}>{sentences[one]}</p>
      ))}
      {mayRehearse && <p class="quiet">{text("rehearse.hint")}</p>}
      <div class="row end">
        <Button label={commonText("cancel")} onClick={onClose} />
        {mayRehearse && <ActionButton onPress={rehearse}>{text("rehearse")}</ActionButton>}
        <ActionButton kind={isRepeat ? "primary" : "danger"} onPress={onOpen} errorText={describeFieldErrors}>
          {text(isRepeat ? "open.AGAIN" : "open.anyway")}
        </ActionButton>
      </div>
    </Dialog>
  );
}
