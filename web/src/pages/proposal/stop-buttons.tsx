import type { Schemas } from "../../api/types";
import type { StopAction } from "./stop-actions";
import { StopButton } from "./stop-button";

interface Props {
  stopActions: readonly StopAction[];
  proposal: Schemas["Proposal"];
  onChange(): void;
}

/** The buttons that stop a proposal. Loaded lazily, because most users have none. */
export default function StopButtons({ stopActions, proposal, onChange }: Props) {
  return stopActions.map((stopAction) => (
    <StopButton key={stopAction} stopAction={stopAction} proposal={proposal} onChange={onChange} />
  ));
}
