import "../common";
import { useState } from "preact/hooks";
import { OwnPage } from "../account/own-page";
import type { Schemas } from "../api/types";
import { readDraft } from "../parts/form/drafts";
import { Select, TextArea } from "../parts/form/field";
import { Form, type Values } from "../parts/form/form";
import { TimeZones } from "../parts/form/time-zones";
import { Page } from "../parts/page/page";
import { navigate } from "../shell/router";
import { words } from "../words/words";
import { visibilityOf } from "./new-space/access";
import { useFound } from "./new-space/found";
import { NameAndAddress } from "./new-space/name";
import { Templates } from "./new-space/templates";
import { AccessFields } from "./space/access-fields";

const text = words<typeof import("../words/new-space.en.json")>("new-space");
const DRAFT = "new-space";

/** Founds a space: a template brings the rules, the rest is a name and who may come in. */
export default function NewSpace() {
  return <OwnPage title={text("title")}>{() => <Founding />}</OwnPage>;
}

function Founding() {
  const [kept] = useState(() => readDraft<Values>(DRAFT) ?? {});
  const [joining, setJoining] = useState((kept["joining"] ?? "REQUEST") as Schemas["Joining"]);
  const [template, setTemplate] = useState(kept["template"]);
  // A visibility that the founder chose on an earlier visit stays, whatever the template suggests.
  const own = kept["visibility"] === visibilityOf(kept["template"]) ? undefined : kept["visibility"];
  const choose = (chosen: Schemas["SpaceTemplateView"]) => {
    setTemplate(chosen.id);
    setJoining(chosen.joining);
  };
  const found = useFound();
  const send = async (values: Values) => {
    const space = await found(values);
    await navigate(`/s/${space.slug}/begin`, { replace: true });
  };
  return (
    <Page title={text("title")} lead={text("lead")} narrow>
      <Form action={text("found")} onSend={send} draft={DRAFT}>
        <Templates first={kept["template"]} onChoose={choose} />
        <NameAndAddress kept={kept} />
        <TextArea name="about" label={text("about")} hint={text("about.hint")} maxLength={2000} />
        <AccessFields visibility={(own ?? visibilityOf(template)) as Schemas["Visibility"]} joining={joining} />
        <Select name="timeZone" label={text("zone")} hint={text("zone.hint")}>
          <TimeZones chosen={kept["timeZone"] ?? null} />
        </Select>
      </Form>
    </Page>
  );
}
