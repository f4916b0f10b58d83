import { useState } from "preact/hooks";
import { RequireSignIn } from "../../../account/require-sign-in";
import type { Schemas } from "../../../api/types";
import { readDraft } from "../../../components/form/drafts";
import { Select, TextArea } from "../../../components/form/field";
import { FoldedFields } from "../../../components/form/folded-fields";
import { Form, type FormValues } from "../../../components/form/form";
import { TimeZoneOptions } from "../../../components/form/time-zone-options";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Page } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import { navigate } from "../../../shell/router";
import { AccessFields } from "../access-fields";
import { NameAndSlugFields } from "./name-and-slug-fields";
import { OwnSpacesNotice } from "./own-spaces-notice";
import { suggestedVisibility } from "./template-access";
import { TemplatePicker } from "./template-picker";
import { useCreateSpace } from "./use-create-space";

const text = messages<typeof import("../../../i18n/new-space.en.json")>("new-space");
const DRAFT = "new-space";
const TokenFields = lazy(() => import("./token-fields"), ["problems", "token-space"], <Skeleton rows={1} />, "at-once");

/** The page that creates a space from a template, a name, and the choice of who can see and join it. */
export default function CreateSpacePage() {
  return <RequireSignIn title={text("title")}>{() => <CreateSpaceForm />}</RequireSignIn>;
}

function CreateSpaceForm() {
  const [draft] = useState<FormValues>(() => ({
    ...readDraft<FormValues>(DRAFT),
    ...(location.search === "?for=token" && { template: "TOKEN_COMMUNITY" }),
  }));
  const [joining, setJoining] = useState((draft["joining"] ?? "REQUEST") as Schemas["Joining"]);
  const [template, setTemplate] = useState(draft["template"]);
  // A visibility that the founder chose on an earlier visit stays, whatever the template suggests.
  const ownVisibility =
    draft["visibility"] === suggestedVisibility(draft["template"]) ? undefined : draft["visibility"];
  const choose = (chosen: Schemas["SpaceTemplateView"]) => {
    setTemplate(chosen.id);
    setJoining(chosen.joining);
  };
  const createSpace = useCreateSpace();
  const send = async (values: FormValues) => {
    const space = await createSpace(values);
    await navigate(`/s/${space.slug}/begin${location.search}`, { replace: true });
  };
  return (
    <Page title={text("title")} narrow>
      <OwnSpacesNotice />
      <Form action={text("found")} onSubmit={send} draft={DRAFT} checksItself="token.contract">
        <NameAndSlugFields draft={draft} />
        <TemplatePicker first={draft["template"]} onChoose={choose} />

        {template === "TOKEN_COMMUNITY" ? (
          <TokenFields draft={draft} />
        ) : (
          <AccessFields
            visibility={(ownVisibility ?? suggestedVisibility(template)) as Schemas["Visibility"]}
            joining={joining}
          />
        )}
        <FoldedFields title={text("more")}>
          <TextArea name="about" label={text("about")} maxLength={2000} />
          <Select name="timeZone" label={text("zone")}>
            <TimeZoneOptions chosen={draft["timeZone"] ?? null} />
          </Select>
        </FoldedFields>
      </Form>
    </Page>
  );
}
