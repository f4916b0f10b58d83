// The fields of an action that changes one setting of the space.
import { Field, Options, Select, TextArea } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { WeightField } from "../../../components/form/weight-field";
import { messages } from "../../../i18n/messages";
import { requireWeight } from "../../../i18n/weight-input";
import type { WeightScale } from "../../../i18n/weights";
import { roleText } from "../../../rules/role-names";
import { ROLES } from "../../../rules/roles";
import { DAY_SECONDS } from "../time/duration";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");
const actions = messages<typeof import("../../../i18n/actions.en.json")>("actions");

/** The paths of the settings that are voted on most often. */
export const SETTING_PATHS = [
  "proposing.role",
  "proposing.threshold",
  "signOffs.count",
  "voting.durationSeconds",
  "timelock.challengeSeconds",
] as const;
const TOKEN_PATHS = ["token.minimum", "token.excluded"] as const;
const WEIGHTS = ["proposing.threshold", "token.minimum"];

interface Props {
  setting: string;
  /** The space, for its weight scale and its token. */
  scale: WeightScale & { token?: object };
  onSetting(setting: string): void;
}

export function SettingFields({ setting, scale, onSetting }: Props) {
  const isDays = setting.endsWith("Seconds");
  return (
    <>
      <Select
        name="setting"
        label={text("setting")}
        value={setting}
        onChange={({ currentTarget }) => onSetting(currentTarget.value)}
      >
        <Options
          of={[...SETTING_PATHS, ...(scale.token ? TOKEN_PATHS : [])]}
          label={(one) => actions(`setting.${one}`)}
        />
      </Select>
      {setting === "proposing.role" ? (
        <Select name="value" label={text("setting.value")}>
          <Options of={ROLES.filter((role) => role !== "GUARDIAN")} label={(role) => roleText(`from.${role}`)} />
        </Select>
      ) : setting === "token.excluded" ? (
        <TextArea name="value" label={text("setting.value")} dir="ltr" spellcheck={false} />
      ) : WEIGHTS.includes(setting) ? (
        <WeightField name="value" label={text("setting.value")} scale={scale} />
      ) : (
        <Field
          key={setting}
          name="value"
          label={text(isDays ? "setting.days" : "setting.value")}
          type="number"
          min={setting === "voting.durationSeconds" ? 1 : 0}
          max={isDays ? 365 : setting === "signOffs.count" ? 100 : undefined}
          step={1}
          required
        />
      )}
    </>
  );
}

/** The merge patch for the settings of the space. */
export function settingPatch({ setting = "", value = "" }: FormValues, scale: WeightScale): Record<string, unknown> {
  const [group = "", name = ""] = setting.split(".");
  if (name === "excluded") {
    return { token: { excluded: value.split(/[\s,;]+/).filter(Boolean) } };
  }
  if (WEIGHTS.includes(setting)) {
    return { [group]: { [name]: requireWeight("value", value, scale) } };
  }
  return {
    [group]: { [name]: name === "role" ? value : Number(value) * (name.endsWith("Seconds") ? DAY_SECONDS : 1) },
  };
}
