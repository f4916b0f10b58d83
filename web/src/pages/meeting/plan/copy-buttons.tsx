// The buttons that create a new meeting from this one: a copy, a second meeting for undecided items, or a rehearsal.

import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { useIdempotencyKey } from "../../../api/use-idempotency-key";
import { ActionButton } from "../../../components/form/action-button";
import { Checkbox } from "../../../components/form/checkbox";
import { FormButton } from "../../../components/form/form-button";
import { messages } from "../../../i18n/messages";
import { navigate } from "../../../shell/router";
import type { Item } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { reloadAndRethrow } from "../register/officer-input";
import { explainRefusal } from "./plan-errors";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");

interface Props {
  live: LiveMeeting;
}

function useCopy(live: LiveMeeting) {
  const keyOf = useIdempotencyKey();
  const { id, version } = live.meeting;
  return async (body: Schemas["MeetingCopyRequest"]) => {
    const request = { path: { id }, body, key: keyOf([body, version]) };
    return (await api.post("/api/v1/meetings/{id}/copies", request).catch(reloadAndRethrow(live))).data;
  };
}

export function RehearseButton({ live }: Props) {
  const copy = useCopy(live);
  const rehearse = async () => {
    const { id, details } = await copy({ kind: "REHEARSAL" });
    const leads = details.form !== "POSTAL" && (live.offices.isChair || live.offices.isSecretary);
    await navigate(leads ? `/m/${id}/chair` : `/m/${id}`);
  };
  return (
    <ActionButton onPress={rehearse} errorText={explainRefusal(live.meeting)}>
      {text("rehearse")}
    </ActionButton>
  );
}

/** Copies the meeting. For a canceled one, a dialog first asks whether to carry over its unused proxies. */
export function CopyButton({ live }: Props) {
  const copy = useCopy(live);
  const { state, details } = live.meeting;
  return state === "CANCELED" && details.proxyLimit !== 0 ? (
    <CopyDialog live={live} kind="COPY" items={[]} />
  ) : (
    <ActionButton
      onPress={async () => navigate(`/m/${(await copy({ kind: "COPY" })).id}/edit`)}
      errorText={explainRefusal(live.meeting)}
    >
      {text("copy")}
    </ActionButton>
  );
}

/** `items` are the motions that a second meeting takes up. */
export function CopyDialog({ live, kind, items }: Props & { kind: "COPY" | "SECOND_MEETING"; items: readonly Item[] }) {
  const copy = useCopy(live);
  const [proxies, setProxies] = useState(live.meeting.details.proxyLimit !== 0);
  const label = text(kind === "COPY" ? "copy" : "second");
  const send = async () => navigate(`/m/${(await copy({ kind, proxies })).id}/edit`);
  const errorText: ReturnType<typeof explainRefusal> = (problem) =>
    problem.code === "item-voted" ? text("second.nothing") : explainRefusal(live.meeting)(problem);
  return (
    <FormButton label={label} title={label} action={text("copy.draft")} kind="" onSubmit={send} errorText={errorText}>
      {items.length > 0 && (
        <div>
          <p>{text("second.items")}</p>
          <ul class="points">
            {items.map(({ id, text: { title } }) => (
              <li key={id} dir="auto">
                {title}
              </li>
            ))}
          </ul>
        </div>
      )}
      {live.meeting.details.proxyLimit !== 0 && (
        <Checkbox
          name="proxies"
          label={text("copy.proxies")}
          hint={text("copy.proxies.hint")}
          isOn={proxies}
          onChange={setProxies}
        />
      )}
    </FormButton>
  );
}
