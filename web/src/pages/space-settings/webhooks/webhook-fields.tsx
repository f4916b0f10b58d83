// The form fields of a webhook, and their conversion to a request.

import { useState } from "preact/hooks";
import type { Schemas } from "../../../api/types";
import { ChoiceGroup, Field, Options, Select } from "../../../components/form/field";
import { FoldedFields } from "../../../components/form/folded-fields";
import { LANGUAGES, language } from "../../../i18n/language";
import { messages } from "../../../i18n/messages";
import { type Format, proposedFormat } from "./format";

const text = messages<typeof import("../../../i18n/manage-webhooks.en.json")>("manage-webhooks");

const EVENTS = [
  "proposal.published.v1",
  "proposal.started.v1",
  "proposal.concluded.v1",
  "proposal.extended.v1",
  "proposal.canceled.v1",
  "proposal.signing-opened.v1",
  "proposal.queued.v1",
  "proposal.executed.v1",
  "proposal.execution-failed.v1",
  "proposal.vetoed.v1",
  "proposal.expired.v1",
  "comment.added.v1",
  "membership.changed.v1",
] as const;
const DEFAULT_EVENTS = ["proposal.published.v1", "proposal.concluded.v1"];

export const FORMAT_NAMES: Record<Format, string> = { JSON: "JSON", DISCORD: "Discord", SLACK: "Slack" };

/** The label of an event, or its raw type if this app does not know it yet. */
export const eventName = (event: string) => text.find(event) ?? event;

export function WebhookFields({ webhook }: { webhook?: Schemas["Webhook"] }) {
  const [url, setUrl] = useState(webhook?.url ?? "");
  const [chosen, setChosen] = useState<Format | null>(null);
  const [locale, setLocale] = useState(webhook?.locale ?? language());
  const proposed = url === webhook?.url ? "JSON" : proposedFormat(url);
  const format = chosen ?? (proposed === "JSON" ? (webhook?.format ?? "JSON") : proposed);
  const isChat = format !== "JSON";
  const events = [...new Set([...EVENTS, ...(webhook?.events ?? [])])].filter(
    (event) => !isChat || event !== "membership.changed.v1",
  );
  return (
    <>
      <Field
        type="url"
        name="url"
        label={text("url")}
        hint={text("url.hint")}
        title={text("url.form")}
        value={url}
        onInput={(event) => setUrl(event.currentTarget.value)}
        autoComplete="off"
        pattern="https://.+"
        maxLength={2000}
        dir="ltr"
        required
      />
      <Select
        name="format"
        label={text("format")}
        hint={isChat && text("format.chat")}
        value={format}
        onChange={(event) => setChosen(event.currentTarget.value as Format)}
      >
        <Options of={Object.keys(FORMAT_NAMES) as Format[]} label={(code) => FORMAT_NAMES[code]} />
      </Select>
      <FoldedFields title={text(isChat ? "events.chat" : "events")}>
        <ChoiceGroup
          name="events"
          label={text("events")}
          multiple
          value={webhook?.events ?? DEFAULT_EVENTS}
          options={events.map((event) => ({ value: event, label: eventName(event) }))}
        />
        {isChat && (
          <Select
            name="locale"
            label={text("language")}
            value={locale}
            onChange={(event) => setLocale(event.currentTarget.value)}
          >
            {Object.entries(LANGUAGES).map(([code, name]) => (
              <option key={code} value={code} lang={code}>
                {name}
              </option>
            ))}
          </Select>
        )}
      </FoldedFields>
    </>
  );
}

export function toWebhook(form: FormData): Schemas["WebhookRequest"] {
  return {
    url: String(form.get("url")),
    events: form.getAll("events").map(String),
    format: form.get("format") as Format,
    ...(form.has("locale") && { locale: String(form.get("locale")) }),
  };
}
