import "../../chunks/draft";
import { useState } from "preact/hooks";
import type { Schemas } from "../../../api/types";
import { ChoiceGroup, Field, Options, Select, TextArea } from "../../../components/form/field";
import { Form, type FormValues } from "../../../components/form/form";
import { messages } from "../../../i18n/messages";
import type { WeightScale } from "../../../i18n/weights";
import { roleText } from "../../../rules/role-names";
import { ROLES } from "../../../rules/roles";
import { errorIf, throwIfInvalid } from "../validation";
import { MemberField } from "./member-field";
import { SETTING_PATHS, SettingFields, settingPatch } from "./setting-fields";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

type Action = Schemas["Action"];

const KINDS = ["MANUAL", "ROLE", "SETTINGS", "WEBHOOK"] as const;

interface Props {
  spaceId: string;
  scale: WeightScale;
  onAdd(action: Action): void;
}

/** The form that adds an action to a draft: a manual task, a role, a change of settings, or a webhook. */
export default function NewActionForm({ spaceId, scale, onAdd }: Props) {
  const [kind, setKind] = useState<Action["kind"]>("MANUAL");
  const [setting, setSetting] = useState<string>(SETTING_PATHS[0]);
  const send = async (values: FormValues) => onAdd(actionOf(kind, values, scale));
  return (
    <Form action={text("actions.add")} onSubmit={send}>
      <ChoiceGroup
        name="kind"
        label={text("actions.kind")}
        value={[kind]}
        onChoose={(next) => setKind(next as Action["kind"])}
        options={KINDS.map((value) => ({ value, label: text(`kind.${value}`) }))}
      />
      {kind === "MANUAL" && <TextArea name="description" label={text("manual")} required maxLength={5000} />}
      {kind === "ROLE" && (
        <>
          <MemberField spaceId={spaceId} />
          <Select name="role" label={text("role")}>
            <Options of={ROLES} label={roleText} />
          </Select>
        </>
      )}
      {kind === "SETTINGS" && <SettingFields setting={setting} scale={scale} onSetting={setSetting} />}
      {kind === "WEBHOOK" && (
        <Field name="url" label={text("url")} hint={text("url.hint")} type="url" dir="ltr" required maxLength={2000} />
      )}
    </Form>
  );
}

function actionOf(kind: Action["kind"], values: FormValues, scale: WeightScale): Action {
  const { description = "", userId = "", role, url = "" } = values;
  switch (kind) {
    case "MANUAL":
      return { kind, description };
    case "ROLE":
      throwIfInvalid([errorIf(userId === "", "member", text("member.choose"))]);
      return { kind, userId, role: role as Schemas["SpaceRole"] };
    case "SETTINGS":
      return { kind, changes: settingPatch(values, scale) };
    case "WEBHOOK":
      throwIfInvalid([errorIf(!/^https:\/\//i.test(url), "url", text("url.https"))]);
      return { kind, url };
  }
}
