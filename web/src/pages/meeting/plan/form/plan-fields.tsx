import { Checkbox } from "../../../../components/form/checkbox";
import { Field, Options, Select, TextArea } from "../../../../components/form/field";
import { FoldedFields } from "../../../../components/form/folded-fields";
import { formatZone, localZone } from "../../../../i18n/dates";
import { messages } from "../../../../i18n/messages";
import { zoneOf } from "../../../write/draft/draft-values";
import { effectiveRules } from "../../../write/draft-rules";
import { TEXT_LIMITS } from "../../../write/validation";
import { AgendaFields } from "../../agenda/agenda-fields";
import { withQuorum } from "../../agenda/item-values";
import { SpaceFactsContext, useSpaceFacts } from "../../agenda/with-space-facts";
import type { Meeting } from "../../core/types";
import type { MemberRegister } from "../../register/use-register";
import { OfficerFields } from "../officer-fields";
import { hasPlace, hasTwoOfficers, isOnline } from "../plan-facts";
import { NO_QUORUM } from "../stored-plan";
import { allowsPaper, type PlanValues } from "./plan-values";
import { QuorumField } from "./quorum-field";

const text = messages<typeof import("../../../../i18n/meeting-plan.en.json")>("meeting-plan");
const writeText = messages<typeof import("../../../../i18n/write.en.json")>("write");

const FORMS = ["HALL", "ONLINE", "HYBRID", "POSTAL"] as const;

interface Props {
  values: PlanValues;
  /** The meeting, if its notice has been sent. */
  sent: Meeting | undefined;
  register: MemberRegister | undefined;
  change(changed: Partial<PlanValues>): void;
}

type TextName = "title" | "convener" | "message" | "startsAt" | "endsAt" | "place" | "joining" | "proxyLimit";

/** The fields of the meeting form. After a postal vote's notice, only its wording and return address can change. */
export function PlanFields({ values, sent, register, change }: Props) {
  const facts = useSpaceFacts();
  const fieldProps = (name: TextName) => ({
    name,
    value: values[name],
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => change({ [name]: currentTarget.value }),
  });
  const zone = zoneOf(facts.settings);
  const time = { type: "datetime-local", dir: "ltr", hint: zone !== localZone() && formatZone(zone) } as const;
  const isPostal = values.form === "POSTAL";
  const head = (
    <div class="field-grid">
      <Field {...fieldProps("title")} label={writeText("title")} maxLength={TEXT_LIMITS.title} required />
      <Field
        {...fieldProps("convener")}
        label={text("convener")}
        placeholder={text("convener.example")}
        maxLength={200}
      />
    </div>
  );
  const message = (
    <FoldedFields title={text(values.message === "" ? "message.add" : "message.edit")}>
      <TextArea {...fieldProps("message")} label={text("message")} maxLength={5000} />
    </FoldedFields>
  );
  const returnAddress = isPostal && allowsPaper(values) && (
    <Field {...fieldProps("place")} label={text("return-address")} />
  );
  if (isPostal && sent) {
    return (
      <>
        <p class="quiet">{text("correct.postal")}</p>
        {head}
        {message}
        {returnAddress}
      </>
    );
  }
  const start = (
    <Field
      {...fieldProps("startsAt")}
      {...time}
      label={isPostal ? writeText("start") : text("start")}
      required={!isPostal}
    />
  );
  const end = <Field {...fieldProps("endsAt")} {...time} label={writeText("end")} required={isPostal} />;
  // Switching to a postal vote moves the entered start into its end, and back. Otherwise voting would start late.
  const chooseForm = (form: PlanValues["form"]) =>
    change({
      form,
      ...((form === "POSTAL") !== isPostal &&
        (isPostal ? { startsAt: values.endsAt, endsAt: "" } : { startsAt: "", endsAt: values.startsAt })),
    });
  // After the notice, the default is the quorum that it announced, not the space's.
  const defaultQuorum = (sent ? sent.details.quorum : effectiveRules(null, facts.settings).quorum) ?? NO_QUORUM;
  return (
    <>
      {head}
      <div class="field-grid">
        <Select
          name="form"
          label={text("form")}
          value={values.form}
          onChange={({ currentTarget }) => chooseForm(currentTarget.value as PlanValues["form"])}
        >
          <Options of={FORMS.filter((form) => !sent || form !== "POSTAL")} label={(form) => text(`form.${form}`)} />
        </Select>
        {isPostal ? end : start}
      </div>
      {hasPlace(values.form) && <PlaceField {...fieldProps("place")} />}
      {isOnline(values.form) && <TextArea {...fieldProps("joining")} label={text("joining")} rows={2} required />}
      {message}
      <SpaceFactsContext.Provider value={withQuorum(facts, values.quorum ?? defaultQuorum)}>
        <AgendaFields value={values.agenda} register={register} onChange={(agenda) => change({ agenda })} />
      </SpaceFactsContext.Provider>
      <OfficerFields spaceId={facts.space.id} value={values.officers} onChange={(officers) => change({ officers })} />
      <div class="field-grid">
        <QuorumField
          value={values.quorum}
          usual={defaultQuorum}
          scale={sent ?? facts.space}
          onChange={(quorum) => change({ quorum: quorum ?? sent?.details.quorum ?? null })}
        />
        <Field
          {...fieldProps("proxyLimit")}
          label={text("proxies")}
          type="number"
          placeholder={text("proxies.any")}
          hint={isPostal && values.startsAt === "" && text("proxies.start")}
        />
      </div>
      <Checkbox
        name="paper"
        label={text("paper")}
        {...(!hasTwoOfficers(values.officers) && { hint: text("flaw.paper") })}
        isOn={allowsPaper(values)}
        onChange={(paper) => change({ paper })}
      />
      {returnAddress}
      {isPostal ? start : <FoldedFields title={writeText("more")}>{end}</FoldedFields>}
    </>
  );
}

/** An API client can store a place of several lines, which a single-line input would join. */
function PlaceField(field: {
  name: string;
  value: string;
  onInput(event: { currentTarget: { value: string } }): void;
}) {
  const Control = field.value.includes("\n") ? TextArea : Field;
  return <Control {...field} label={text("place")} maxLength={500} required />;
}
