import { Field, Options, Select } from "../../../components/form/field";
import { Time } from "../../../components/text/time";
import { formatZone } from "../../../i18n/dates";
import { formatDuration } from "../../../i18n/durations";
import { messages } from "../../../i18n/messages";
import type { DraftFieldsProps } from "../draft/draft-values";
import { zoneOf } from "../draft/draft-values";
import { durationOptions } from "./duration";
import { validateTimes, votingPeriodOf } from "./times";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

/** The duration of a vote with the times that follow from it, or a fixed end. */
export function EndFields({ values, settings, change }: DraftFieldsProps) {
  const zone = zoneOf(settings);
  const times = validateTimes(values, zone) ? null : votingPeriodOf(values, zone);
  const lengths = new Set(durationOptions(settings).concat(values.length ?? []));
  return (
    <div class="stack tight">
      <Select
        name="length"
        label={text("length")}
        value={String(values.length ?? "")}
        onChange={({ currentTarget }) => change({ length: Number(currentTarget.value) || null })}
      >
        <Options of={[...lengths]} label={(seconds) => formatDuration(seconds)} />
        <option value="">{text("length.own")}</option>
      </Select>
      {values.length === null && (
        <Field
          name="endsAt"
          label={text("end")}
          hint={formatZone(zone)}
          type="datetime-local"
          dir="ltr"
          value={values.end}
          required
          onInput={({ currentTarget }) => change({ end: currentTarget.value })}
        />
      )}
      <div class="quiet small" role="status">
        {times?.startsAt && <p>{text.with("opens", { time: <Time at={times.startsAt} zone={zone} /> })}</p>}
        {times && values.length !== null && (
          <p>{text.with("closes", { time: <Time at={times.endsAt} zone={zone} /> })}</p>
        )}
      </div>
    </div>
  );
}
