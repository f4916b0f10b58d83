import { ActionButton } from "../../../components/form/action-button";
import { messages } from "../../../i18n/messages";
import { MemberName } from "../register/with-register";
import type { Desk } from "./attendance-status";
import type { CheckInProps } from "./check-in-buttons";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const deskText = messages<typeof import("../../../i18n/meeting-desk.en.json")>("meeting-desk");

/** Lists proxies given by people who have since left the space. They still count towards their holder's limit. */
export function FormerMemberProxies({
  desk,
  register,
  enter,
}: Pick<CheckInProps, "register" | "enter"> & { desk: Desk }) {
  const proxies = desk.proxies.filter(({ memberId }) => !register.byId.has(memberId));
  const name = (id: string) => <MemberName id={id} register={register} />;
  return proxies.length === 0 ? null : (
    <ul class="roll">
      {proxies.map(({ number, memberId, holderId }) => (
        <li key={number}>
          <div>
            {text.with("line.PROXY", { name: name(memberId), holder: name(holderId) })}
            <p class="quiet small">{deskText("giver-gone")}</p>
          </div>
          <ActionButton kind="small" onPress={() => enter({ kind: "PROXY_ENDED", memberId })}>
            {text("PROXY_ENDED")}
          </ActionButton>
        </li>
      ))}
    </ul>
  );
}
