// The table that sets, for each kind of notification, when it is shown in the app and when it is mailed.
import type { Schemas } from "../../../api/types";
import { Options } from "../../../components/form/field";
import { messages } from "../../../i18n/messages";
import { type NotificationKind, type Preferences, preferenceOf, withPreference } from "./preferences";

const text = messages<typeof import("../../../i18n/notification-settings.en.json")>("notification-settings");

type Timing = Schemas["Timing"];

const TIMINGS: readonly Timing[] = ["AT_ONCE", "DAILY", "NEVER"];
const GROUPS: Readonly<Record<"votes" | "talk" | "members" | "duties", readonly NotificationKind[]>> = {
  votes: ["VOTE_OPENED", "VOTE_ENDS_SOON", "RESULT", "DELEGATION"],
  talk: ["MENTION", "REPLY", "MODERATION"],
  members: ["INVITED", "JOINED", "MEMBERSHIP_CHANGED"],
  duties: ["JOIN_REQUESTED", "EXECUTION_FAILED", "TRUSTEE"],
};

interface Props {
  preferences: Preferences;
  /** Null for all spaces. */
  spaceId: string | null;
  onChange(next: Preferences): void;
}

export function PreferenceTable({ preferences, spaceId, onChange }: Props) {
  return (
    <>
      {Object.entries(GROUPS).map(([group, kinds]) => (
        <table key={group} class="table kinds">
          <caption>{text(group as keyof typeof GROUPS)}</caption>
          <thead>
            <tr>
              <td />
              <th scope="col">{text("app")}</th>
              <th scope="col">{text("mail")}</th>
            </tr>
          </thead>
          <tbody>
            {kinds.map((kind) => (
              <PreferenceRow key={kind} kind={kind} preferences={preferences} spaceId={spaceId} onChange={onChange} />
            ))}
          </tbody>
        </table>
      ))}
    </>
  );
}

function PreferenceRow({ kind, preferences, spaceId, onChange }: Props & { kind: NotificationKind }) {
  const { app, mail, isOwn } = preferenceOf(preferences, kind, spaceId);
  const choose = (chosen: { app?: Timing; mail?: Timing } | null) =>
    onChange(withPreference(preferences, kind, spaceId, chosen && { app, mail, ...chosen }));
  return (
    <tr>
      <th scope="row">
        <span>
          {text(kind)}
          {isOwn && (
            <button type="button" class="link small" onClick={() => choose(null)}>
              {text("reset")}
            </button>
          )}
        </span>
      </th>
      <td data-label={text("app")}>
        <TimingSelect label={`${text(kind)}: ${text("app")}`} chosen={app} onChoose={(next) => choose({ app: next })} />
      </td>
      <td data-label={text("mail")}>
        <TimingSelect
          label={`${text(kind)}: ${text("mail")}`}
          chosen={mail}
          onChoose={(next) => choose({ mail: next })}
        />
      </td>
    </tr>
  );
}

function TimingSelect({ label, chosen, onChoose }: { label: string; chosen: Timing; onChoose(next: Timing): void }) {
  return (
    <select
      class="when"
      aria-label={label}
      value={chosen}
      onChange={({ currentTarget }) => onChoose(TIMINGS.find((one) => one === currentTarget.value) ?? "AT_ONCE")}
    >
      <Options of={TIMINGS} label={(one) => text(one)} />
    </select>
  );
}
