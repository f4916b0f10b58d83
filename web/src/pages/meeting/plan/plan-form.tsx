import "../../chunks/register";
import { useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { api } from "../../../api/client";
import { useIdempotencyKey } from "../../../api/use-idempotency-key";
import { Checkbox } from "../../../components/form/checkbox";
import { useDraft } from "../../../components/form/drafts";
import { Field, Select, TextArea } from "../../../components/form/field";
import { FoldedFields } from "../../../components/form/folded-fields";
import { Form } from "../../../components/form/form";
import { ignoreEnter } from "../../../components/form/ignore-enter";
import { formatZone, localZone } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { zoneOf } from "../../write/draft/draft-values";
import { TEXT_LIMITS, throwIfInvalid } from "../../write/validation";
import { AgendaFields } from "../agenda/agenda-fields";
import { rethrowAt, type SpaceFacts } from "../agenda/item-values";
import { WithSpaceFacts } from "../agenda/with-space-facts";
import type { Meeting } from "../core/types";
import { OfficerFields } from "./officer-fields";
import {
  allowsPaper,
  emptyPlan,
  hasPlace,
  isOnline,
  type PlanValues,
  planField,
  planOf,
  planRequest,
  validatePlan,
} from "./plan-values";
import { QuorumField } from "./quorum-field";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");
const writeText = messages<typeof import("../../../i18n/write.en.json")>("write");

const FORMS = ["HALL", "ONLINE", "HYBRID", "POSTAL"] as const;

interface Props {
  spaceId: string;
  /** The draft, if it is on the server. */
  saved?: Meeting;
  onSaved(meeting: Meeting): unknown;
}

/** The one form of a meeting. The device keeps its input until the server has it. */
export default function PlanForm(props: Props) {
  return <WithSpaceFacts spaceId={props.spaceId}>{(facts) => <LoadedForm {...props} facts={facts} />}</WithSpaceFacts>;
}

function LoadedForm({ spaceId, saved, onSaved, facts }: Props & { facts: SpaceFacts }) {
  const keyOf = useIdempotencyKey();
  const [initial] = useState(() => (saved ? planOf(saved, facts) : emptyPlan(account.value?.id ?? "", facts)));
  const [values, setValues, clear] = useDraft(`meeting/${saved?.id ?? spaceId}`, initial);
  const change = (changed: Partial<PlanValues>) => setValues({ ...values, ...changed });
  const submit = async () => {
    throwIfInvalid(validatePlan(values));
    const body = { ...planRequest(values, facts), spaceId };
    const { data } = await (saved
      ? api.put("/api/v1/meetings/{id}", { path: { id: saved.id }, body, ifMatch: `"${saved.version}"` })
      : api.post("/api/v1/meetings", { body, key: keyOf(body) })
    ).catch(rethrowAt(planField));
    clear();
    await onSaved(data);
  };
  const cancel = saved && (
    <button
      type="button"
      class="button"
      onClick={() => {
        clear();
        onSaved(saved);
      }}
    >
      {text("discard-changes")}
    </button>
  );
  const bound = (name: "title" | "startsAt" | "endsAt" | "place" | "joining" | "proxyLimit") => ({
    name,
    value: values[name],
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => change({ [name]: currentTarget.value }),
  });
  const zone = zoneOf(facts.settings);
  const time = { type: "datetime-local", dir: "ltr", hint: zone !== localZone() && formatZone(zone) } as const;
  const isPostal = values.form === "POSTAL";
  const start = (
    <Field
      {...bound("startsAt")}
      {...time}
      label={isPostal ? writeText("start") : text("start")}
      required={!isPostal}
    />
  );
  const end = <Field {...bound("endsAt")} {...time} label={writeText("end")} required={isPostal} />;
  // The start of a live meeting would stay behind as the late start of a postal one.
  const chooseForm = (form: PlanValues["form"]) =>
    change({
      form,
      ...((form === "POSTAL") !== isPostal &&
        (isPostal ? { startsAt: values.endsAt, endsAt: "" } : { startsAt: "", endsAt: values.startsAt })),
    });
  return (
    <div class="draft officers" onKeyDownCapture={ignoreEnter}>
      <Form action={text("next")} onSubmit={submit} secondaryAction={cancel}>
        <Field {...bound("title")} label={writeText("title")} maxLength={TEXT_LIMITS.title} required />
        <div class="field-grid">
          <Select
            name="form"
            label={text("form")}
            value={values.form}
            onChange={({ currentTarget }) => chooseForm(currentTarget.value as PlanValues["form"])}
          >
            {FORMS.map((form) => (
              <option key={form} value={form}>
                {text(`form.${form}`)}
              </option>
            ))}
          </Select>
          {isPostal ? end : start}
        </div>
        {hasPlace(values.form) && <Field {...bound("place")} label={text("place")} required />}
        {isOnline(values.form) && <TextArea {...bound("joining")} label={text("joining")} required />}
        <AgendaFields value={values.agenda} onChange={(agenda) => change({ agenda })} />
        <OfficerFields spaceId={spaceId} value={values.officers} onChange={(officers) => change({ officers })} />
        <div class="field-grid">
          <QuorumField value={values.quorum} onChange={(quorum) => change({ quorum })} />
          <Field
            {...bound("proxyLimit")}
            label={text("proxies")}
            type="number"
            placeholder={text("proxies.any")}
            hint={isPostal && values.startsAt === "" && text("proxies.start")}
          />
        </div>
        <Checkbox
          name="paper"
          label={text("paper")}
          isOn={allowsPaper(values)}
          onChange={(paper) => change({ paper })}
        />
        {isPostal && allowsPaper(values) && <Field {...bound("place")} label={text("return-address")} />}
        {isPostal ? start : <FoldedFields title={writeText("more")}>{end}</FoldedFields>}
      </Form>
    </div>
  );
}
