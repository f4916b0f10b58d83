import { api } from "../../api/client";
import type { Schemas } from "../../api/types";
import { Press } from "../../parts/form/press";
import { RelativeTime, Time, useNow } from "../../parts/text/time";
import { toast } from "../../parts/window/toast";
import { words } from "../../words/words";

const text = words<typeof import("../../words/turnout.en.json")>("turnout");

/** The clock of this device can be a little behind that of the server. */
const SKEW = 120_000;

interface Props {
  id: string;
  turnout: Schemas["AdminTurnout"];
  onChange(): void;
}

/** The button that reminds those who have not voted, or when it can be used again. */
export function Reminder({ id, turnout: { remindedAt, remindableAt, ballots, voters }, onChange }: Props) {
  const now = useNow(remindableAt ?? remindedAt ?? "1970-01-01T00:00:00Z");
  const isPossible = remindableAt !== null && ballots < voters;
  const mustWait = isPossible && remindedAt !== null && Date.parse(remindableAt) > now.getTime() + SKEW;
  const remind = async () => {
    try {
      await api.post("/api/v1/proposals/{id}/turnout/reminders", { path: { id } });
      toast(text("reminded"));
    } finally {
      // Another admin may have been faster.
      onChange();
    }
  };
  return (
    <>
      {remindedAt && <p class="quiet">{text.with("last", { when: <RelativeTime at={remindedAt} /> })}</p>}
      {mustWait && <p class="quiet">{text.with("next", { when: <Time at={remindableAt} /> })}</p>}
      {isPossible && !mustWait && (
        <>
          <p>
            <Press kind="primary" onPress={remind}>
              {text("remind")}
            </Press>
          </p>
          <p class="quiet small">{text("remind.hint")}</p>
        </>
      )}
    </>
  );
}
