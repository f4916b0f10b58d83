import { useEffect, useRef } from "preact/hooks";
import { updateAccount } from "../../../api/account/session";
import { api } from "../../../api/client";
import { Problem } from "../../../api/problem";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ChoiceGroup, Field, Select, TextArea } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { TimeZoneOptions } from "../../../components/form/time-zone-options";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { toast } from "../../../components/overlay/toast";
import { Section } from "../../../components/page/page";
import { Avatar } from "../../../components/picture/avatar";
import { PictureField } from "../../../files/picture-field";
import { isLanguage, LANGUAGES, language } from "../../../i18n/language";
import { messages } from "../../../i18n/messages";
import { isAddress, shortAddress } from "../../../i18n/names";
import { chooseLanguage } from "../../../shell/choose-language";
import { chooseTheme, type Theme, theme } from "../../../shell/theme";
import { useStore } from "../../../store";
import { AccountSettingsLayout } from "./layout";

const text = messages<typeof import("../../../i18n/settings.en.json")>("settings");
const THEMES: readonly Theme[] = ["auto", "light", "dark"];

/** The settings page for the user's name, avatar, language, time zone and theme. */
export default function ProfilePage() {
  return (
    <AccountSettingsLayout part="profile">
      {() => (
        <>
          <ProfileLoader />
          <ThemeSection />
        </>
      )}
    </AccountSettingsLayout>
  );
}

function ProfileLoader() {
  const profile = useGet("/api/v1/users/me");
  return (
    <Await of={profile} fallback={<Skeleton rows={3} />}>
      {(me) => <ProfileForm me={me} etag={profile.etag} onChange={profile.reload} />}
    </Await>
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
      updateAccount(changed.data);
    } catch (problem) {
      // The profile was changed elsewhere. Reload it, so that the next submit has the current ETag.
      if (problem instanceof Problem && problem.code === "precondition-failed") {
        onChange();
      }
      throw problem;
    }
    onChange();
  };
  const send = async ({ displayName = "", locale = "", timeZone = "", statement = "" }) => {
    // The form has no region, so keep the account's full locale unless the language changes.
    const tag = me.locale?.startsWith(`${locale}-`) ? me.locale : locale;
    await change({
      displayName: displayName.trim() || (me.wallet?.address ?? ""),
      locale: tag,
      timeZone,
      ...(me.wallet && { statement }),
    });
    toast(text("saved"));
    if (isLanguage(locale) && locale !== language()) {
      await chooseLanguage(locale);
    }
  };
  const selectedLanguage = isLanguage(me.locale?.slice(0, 2)) ? me.locale?.slice(0, 2) : language();
  return (
    <>
      <p class="profile">
        <span>
          <strong dir="auto">{shortAddress(me.displayName)}</strong>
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
      <Form action={text("save")} onSubmit={send}>
        <Field
          name="displayName"
          label={text("name")}
          autocomplete="name"
          defaultValue={me.wallet && isAddress(me.displayName) ? "" : me.displayName}
          maxLength={100}
          required={!me.wallet}
        />
        {me.wallet && (
          <TextArea
            name="statement"
            label={text("statement.wallet")}
            defaultValue={me.statement ?? ""}
            maxLength={1000}
          />
        )}
        <Select name="locale" label={text("language")}>
          {Object.entries(LANGUAGES).map(([code, name]) => (
            <option key={code} value={code} lang={code} selected={code === selectedLanguage}>
              {name}
            </option>
          ))}
        </Select>
        <Select name="timeZone" label={text("time-zone")}>
          <TimeZoneOptions chosen={me.timeZone} />
        </Select>
      </Form>
    </>
  );
}

/** The theme applies at once, and is stored only on this device. */
function ThemeSection() {
  const chosen = useStore(theme);
  const choose = ({ target }: Event) => {
    const value = target instanceof HTMLInputElement ? target.value : "";
    chooseTheme(THEMES.find((one) => one === value) ?? "auto");
  };
  return (
    <Section title={text("theme")}>
      <div class="three" onChange={choose}>
        <ChoiceGroup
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
