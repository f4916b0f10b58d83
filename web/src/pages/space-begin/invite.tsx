import { useRef, useState } from "preact/hooks";
import { api } from "../../api/client";
import type { Schemas } from "../../api/types";
import { Field } from "../../parts/form/field";
import { Form } from "../../parts/form/form";
import { LanguageSelect } from "../../parts/form/language-select";
import { Icon } from "../../parts/picture/icon";
import { language } from "../../words/language";
import { words } from "../../words/words";

const text = words<typeof import("../../words/space-begin.en.json")>("space-begin");

/** Invites people one by one, by address or handle. Lists of many are in the settings of the space. */
export function Invite({ space }: { space: Schemas["Space"] }) {
  const [invited, setInvited] = useState<string[]>([]);
  const whole = useRef<HTMLDivElement>(null);
  const send = async ({ who = "", locale = language() as string }) => {
    const name = who.trim();
    const person = name.includes("@", 1) ? { email: name } : { handle: name.replace(/^@/, "") };
    const body = { ...person, role: "MEMBER", validDays: 30, locale } as const;
    await api.post("/api/v1/spaces/{idOrSlug}/invitations", { path: { idOrSlug: space.id }, body });
    setInvited([...invited.filter((one) => one !== name), name]);
    const field = whole.current?.querySelector("input");
    if (field) {
      // Ready for the next person.
      field.value = "";
      field.focus();
    }
  };
  return (
    <div class="stack" ref={whole}>
      <Form action={text("invite.send")} onSend={send}>
        <Field name="who" label={text("who")} hint={text("who.hint")} dir="ltr" required />
        <LanguageSelect label={text("language")} hint={text("language.hint")} />
      </Form>
      <div role="status">
        {invited.map((name) => (
          <p key={name} class="invited">
            <Icon name="check" /> {text("invited", { name })}
          </p>
        ))}
      </div>
      <p class="quiet small">
        <a href={`/s/${space.slug}/settings/invitations`}>{text("many")}</a>
      </p>
    </div>
  );
}
