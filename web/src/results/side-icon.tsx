import { Icon, type IconName } from "../components/picture/icon";

const ICONS = { for: "check", against: "close", abstain: "minus", veto: "alert" } as const;

export type Side = keyof typeof ICONS;

/** A coloured icon for one side of a vote, so that colour is never the only cue. */
export function SideIcon({ tone, icon = ICONS[tone] }: { tone: Side; icon?: IconName }) {
  return (
    <span class={`sign ${tone}`}>
      <Icon name={icon} />
    </span>
  );
}
