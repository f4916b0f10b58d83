import "../common";
import { useEffect, useRef } from "preact/hooks";
import { changeAccount } from "../api/account/session";
import { api } from "../api/client";
import { Problem } from "../api/problem";
import type { Schemas } from "../api/types";
import { useGet } from "../api/use";
import { PictureField } from "../files/picture-field";
import { Choices, Field, Select } from "../parts/form/field";
import { Form } from "../parts/form/form";
import { TimeZones } from "../parts/form/time-zones";
import { Show } from "../parts/loading/loaded";
import { Skeleton } from "../parts/loading/skeleton";
import { Section } from "../parts/page/page";
import { Avatar } from "../parts/picture/person";
import { toast } from "../parts/window/toast";
import { chooseLanguage } from "../shell/start";
import { chooseTheme, type Theme, theme } from "../shell/theme";
import { useStore } from "../store";
import { isLanguage, LANGUAGES, language } from "../words/language";
import { words } from "../words/words";
import { Settings } from "./settings/frame";

const text = words<typeof import("../words/settings.en.json")>("settings");
const THEMES: readonly Theme[] = ["auto", "light", "dark"];

/** Name, language, time zone and colours. */
export default function Profile() {
  return (
    <Settings part="profile">
      {() => (
        <>
          <Me />
          <Colours />
        </>
      )}
    </Settings>
  );
}

function Me() {
  const profile = useGet("/api/v1/users/me");
  return (
    <Show of={profile} waiting={<Skeleton rows={3} />}>
      {(me) => <ProfileForm me={me} etag={profile.etag} onChange={profile.again} />}
    </Show>
  );
}

interface Props {
  me: Schemas["Account"];
  etag: string | null;
  onChange(): void;
}

function ProfileForm({ me, etag, onChange }: Props) {
  const version = useRef(etag);
  useEffect(() => {
    version.current = etag;
  }, [etag]);
  const change = async (body: Schemas["ProfileChange"]) => {
    try {
      const changed = await api.patch("/api/v1/users/me", { body, ifMatch: version.current });
      version.current = changed.etag;
      changeAccount(changed.data);
    } catch (problem) {
      // Changed elsewhere: the next press sends it with the newest version.
      if (problem instanceof Problem && problem.code === "precondition-failed") {
        onChange();
      }
      throw problem;
    }
    onChange();
  };
  const send = async ({ displayName = "", locale = "", timeZone = "" }) => {
    // The form has only the language. The region of the account stays unless that changes.
    const tag = me.locale?.startsWith(`${locale}-`) ? me.locale : locale;
    await change({ displayName: displayName.trim(), locale: tag, timeZone });
    toast(text("saved"));
    if (isLanguage(locale) && locale !== language()) {
      await chooseLanguage(locale);
    }
  };
  const spoken = isLanguage(me.locale?.slice(0, 2)) ? me.locale?.slice(0, 2) : language();
  return (
    <>
      <p class="profile">
        <span>
          <strong dir="auto">{me.displayName}</strong>
          <span class="quiet" dir="ltr">
            @{me.handle}
          </span>
        </span>
      </p>
      <PictureField
        of="avatar"
        hasPicture={me.avatar !== null}
        spaceId={null}
        onChange={(avatar) => change({ avatar })}
      >
        <Avatar id={me.id} name={me.displayName} picture={me.avatar} size="large" />
      </PictureField>
      <Form action={text("save")} onSend={send}>
        <Field
          name="displayName"
          label={text("name")}
          hint={text("name.hint")}
          autocomplete="name"
          defaultValue={me.displayName}
          maxLength={100}
          required
        />
        <Select name="locale" label={text("language")} hint={text("language.hint")}>
          {Object.entries(LANGUAGES).map(([code, name]) => (
            <option key={code} value={code} lang={code} selected={code === spoken}>
              {name}
            </option>
          ))}
        </Select>
        <Select name="timeZone" label={text("time-zone")} hint={text("time-zone.hint")}>
          <TimeZones chosen={me.timeZone} />
        </Select>
      </Form>
    </>
  );
}

/** Shown at once: it belongs to this device. */
function Colours() {
  const chosen = useStore(theme);
  const choose = ({ target }: Event) => {
    const value = target instanceof HTMLInputElement ? target.value : "";
    chooseTheme(THEMES.find((one) => one === value) ?? "auto");
  };
  return (
    <Section title={text("theme")}>
      <div class="three" onChange={choose}>
        <Choices
          key={chosen}
          name="theme"
          label={text("theme.label")}
          options={THEMES.map((value) => ({ value, label: text(`theme.${value}`) }))}
          value={[chosen]}
        />
      </div>
    </Section>
  );
}
