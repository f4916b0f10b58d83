import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { useDraft } from "../../../parts/form/drafts";
import { Field, Select, TextArea } from "../../../parts/form/field";
import { Form, type Values } from "../../../parts/form/form";
import { LanguageSelect } from "../../../parts/form/language-select";
import { Done } from "../../../parts/list/done";
import { Fold } from "../../../parts/page/fold";
import { Notice } from "../../../parts/page/notice";
import { givenBy, ROLES, roles } from "../../../rules/roles";
import { formatList } from "../../../words/numbers";
import { words } from "../../../words/words";
import type { Here } from "../here";
import { TableField } from "../table/field";
import { type Mistake, mistakesIn, refuse } from "../table/mistakes";
import { readGuests, tableOf } from "./guests";

const text = words<typeof import("../../../words/manage-invitations.en.json")>("manage-invitations");

/** Invites one person or many: the same field takes an address, a pasted list, or a file. */
export function Invite({ here, onSent }: { here: Here; onSent(): void }) {
  const [list, setList, sent] = useDraft(`invite/${here.space.id}`, "");
  const [mistakes, setMistakes] = useState<readonly Mistake[]>([]);
  const [result, setResult] = useState<Schemas["InvitationList"] | null>(null);
  const found = readGuests(
    list,
    new Map(ROLES.flatMap((role) => [role, roles(role)].map((name) => [name.toLowerCase(), role]))),
  );
  const count = found.guests.length;
  const change = (next: string) => {
    setList(next);
    setMistakes([]);
    setResult(null);
  };
  const send = async ({ role = "MEMBER", weight = "", message = "", locale = "" }: Values) => {
    setMistakes(found.mistakes);
    refuse("list", found.mistakes);
    const table = tableOf(found.guests, { role, weight, message, language: locale });
    const path = { idOrSlug: here.space.slug };
    try {
      setResult((await api.post("/api/v1/spaces/{idOrSlug}/invitation-lists", { path, body: table.text })).data);
    } catch (problem) {
      const refused = mistakesIn(problem, table.lineOf);
      setMistakes(refused);
      refuse("list", refused);
      throw problem;
    }
    setList("");
    sent();
    onSent();
  };
  return (
    <>
      {result && <Done>{summary(result)}</Done>}
      <Form action={count > 0 ? text("send", { count }) : text("send.nobody")} onSend={send}>
        <TableField
          name="list"
          label={text("who")}
          hint={text("who.hint")}
          value={list}
          onChange={change}
          mistakes={mistakes}
        />
        {found.others.length > 0 && <Notice>{text("ignored", { columns: formatList(found.others) })}</Notice>}
        <Select name="role" label={text("role")} hint={text("role.hint")}>
          {givenBy(here.role).map((role) => (
            <option key={role} value={role}>
              {roles(role)}
            </option>
          ))}
        </Select>
        <LanguageSelect label={text("language")} hint={text("language.hint")} />
        <Fold title={text("more")}>
          {() => (
            <>
              <TextArea name="message" label={text("message")} hint={text("message.hint")} maxLength={1000} />
              <Field name="weight" label={text("weight")} hint={text("weight.hint")} inputMode="numeric" dir="ltr" />
            </>
          )}
        </Fold>
      </Form>
    </>
  );
}

/** Only what there is to say. */
function summary({ invited, alreadyInvited, alreadyMembers }: Schemas["InvitationList"]): string {
  return [
    (invited > 0 || alreadyInvited + alreadyMembers === 0) && text("done.invited", { count: invited }),
    alreadyInvited > 0 && text("done.already-invited", { count: alreadyInvited }),
    alreadyMembers > 0 && text("done.already-members", { count: alreadyMembers }),
  ]
    .filter(Boolean)
    .join(" ");
}
