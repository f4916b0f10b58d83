// The button that reminds members who have not voted, or the time from which it can be used again.
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { toast } from "../../../components/overlay/toast";
import { RelativeTime, Time, useNow } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/turnout.en.json")>("turnout");

/** Tolerance for a device clock that is behind the server's. */
const CLOCK_SKEW_MS = 120_000;

interface Props {
  id: string;
  turnout: Schemas["AdminTurnout"];
  onChange(): void;
}

export function ReminderButton({ id, turnout: { remindedAt, remindableAt }, onChange }: Props) {
  const now = useNow(remindableAt ?? remindedAt ?? "1970-01-01T00:00:00Z");
  const isPossible = remindableAt !== null;
  const mustWait = isPossible && remindedAt !== null && Date.parse(remindableAt) > now.getTime() + CLOCK_SKEW_MS;
  const remind = async () => {
    try {
      await api.post("/api/v1/proposals/{id}/turnout/reminders", { path: { id } });
      toast(text("reminded"));
    } finally {
      // Reload on errors too: another admin may have just sent a reminder.
      onChange();
    }
  };
  return (
    <>
      {remindedAt && !mustWait && <p class="quiet">{text.with("last", { when: <RelativeTime at={remindedAt} /> })}</p>}
      {mustWait && <p class="quiet">{text.with("next", { when: <Time at={remindableAt} /> })}</p>}
      {isPossible && !mustWait && (
        <p>
          <ActionButton kind="primary" onPress={remind}>
            {text("remind")}
          </ActionButton>
        </p>
      )}
    </>
  );
}
