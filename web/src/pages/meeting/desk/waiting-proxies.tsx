import { account } from "../../../api/account/session";
import { api } from "../../../api/client";
import { ActionButton } from "../../../components/form/action-button";
import { messages } from "../../../i18n/messages";
import { causeOf } from "../register/officer-input";
import { MemberName, type OfficerProps } from "../register/with-register";
import { confirmableBy, type Desk } from "./standings";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** An officer confirms only proxies that are on the screen. */
const MAX_SHOWN = 50;

/** The proxies from paper that wait for this officer's confirmation. */
export function WaitingProxies({
  live,
  register,
  desk,
  onChange,
}: OfficerProps & { desk: Desk; onChange(desk: Desk): void }) {
  const shown = confirmableBy(account.value?.id, desk).slice(0, MAX_SHOWN);
  const confirmAll = async () => {
    const body = { numbers: shown.map(({ number }) => number) };
    onChange(
      (await api.post("/api/v1/meetings/{id}/floor/confirmations", { path: { id: live.meeting.id }, body })).data,
    );
  };
  return shown.length === 0 ? null : (
    <section class="card stack tight">
      <h2>{text("proxies.waiting")}</h2>
      <ul class="points">
        {shown.map(({ number, memberId, holderId }) => (
          <li key={number}>
            {text.with("line.PROXY", {
              name: <MemberName id={memberId} register={register} />,
              holder: <MemberName id={holderId} register={register} />,
            })}
          </li>
        ))}
      </ul>
      <ActionButton kind="primary" onPress={confirmAll} errorText={causeOf}>
        {text("confirm")}
      </ActionButton>
    </section>
  );
}
