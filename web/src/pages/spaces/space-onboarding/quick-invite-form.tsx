import { useRef, useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { Field } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { LanguageSelect } from "../../../components/form/language-select";
import { Icon } from "../../../components/picture/icon";
import { language } from "../../../i18n/language";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/space-onboarding.en.json")>("space-onboarding");

/** Invites one person at a time, by e-mail address or handle. Lists are imported in the space's settings. */
export function QuickInviteForm({ space }: { space: Schemas["Space"] }) {
  const [invited, setInvited] = useState<string[]>([]);
  const root = useRef<HTMLDivElement>(null);
  const send = async ({ who = "", locale = language() as string }) => {
    const name = who.trim();
    const person = name.includes("@", 1) ? { email: name } : { handle: name.replace(/^@/, "") };
    const body = { ...person, role: "MEMBER", validDays: 30, locale } as const;
    await api.post("/api/v1/spaces/{idOrSlug}/invitations", { path: { idOrSlug: space.id }, body });
    setInvited([...invited.filter((one) => one !== name), name]);
    const field = root.current?.querySelector("input");
    if (field) {
      // Clear the field for the next person.
      field.value = "";
      field.focus();
    }
  };
  return (
    <div class="stack" ref={root}>
      <Form action={text("invite.send")} onSubmit={send}>
        <Field name="who" label={text("who")} dir="ltr" required />
        <LanguageSelect label={text("language")} />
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
