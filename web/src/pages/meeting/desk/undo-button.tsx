import { api } from "../../../api/client";
import { ActionButton } from "../../../components/form/action-button";
import { toast } from "../../../components/overlay/toast";
import { messages } from "../../../i18n/messages";
import type { OfficerProps } from "../register/with-register";
import type { Desk } from "./attendance-status";
import { describeDeskRefusal } from "./refusals";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const deskText = messages<typeof import("../../../i18n/meeting-desk.en.json")>("meeting-desk");

interface Props extends OfficerProps {
  entry: Pick<Desk["recent"][number], "number" | "kind" | "memberId"> & { discards?: boolean };
  desk: Desk;
  onChange(desk: Desk): void;
}

/** Undoes a check-in entry, and says if that needs a second officer or could not restore a proxy. */
export function UndoButton({ live, register, entry: { number, kind, memberId, discards }, desk, onChange }: Props) {
  const undo = async () => {
    const { data } = await api.post("/api/v1/meetings/{id}/floor/journal", {
      path: { id: live.meeting.id },
      body: { undoes: number, mayWait: true },
    });
    onChange(data);
    const last = data.recent.find((act) => act.memberId === memberId);
    if (data.corrections.some((one) => one.undoes && one.memberId === memberId)) {
      toast(text("afterwards.waits"));
    } else if (last?.kind === "PROXY_ENDED" && last.number > desk.journal) {
      toast(deskText("undone.without-proxy"), "danger");
    } else {
      toast(deskText("undone"));
    }
  };
  const label = deskText(discards ? "undo.discard" : `undo.${kind}`);
  return (
    <ActionButton
      kind="small undo"
      ariaLabel={text("for-person", { action: label, name: register.nameOf(memberId) })}
      onPress={undo}
      errorText={(problem) => describeDeskRefusal(problem, "undo")}
    >
      {label}
    </ActionButton>
  );
}
