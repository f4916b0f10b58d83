import { api } from "../../api/client";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ChoiceGroup, Field, TextArea } from "../../components/form/field";
import { Form, type FormValues } from "../../components/form/form";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { toast } from "../../components/overlay/toast";
import { Section } from "../../components/page/page";
import { PictureField } from "../../files/picture-field";
import { SpaceBanner } from "../../files/space-banner";
import SpaceLogo from "../../files/space-logo";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { AccessFields, accessFromForm, StartingWeightField } from "../spaces/access-fields";
import { SpaceSettingsLayout } from "./layout";
import { WeightScaleForm } from "./weight-scale-form";

const text = messages<typeof import("../../i18n/manage.en.json")>("manage");
const pictures = messages<typeof import("../../i18n/files.en.json")>("files");

/** The settings page for a space's name, description, visibility, joining, weight scale and pictures. */
export default function AboutPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceSettingsLayout slug={slug} part="about">
      {() => <AboutForm slug={slug} />}
    </SpaceSettingsLayout>
  );
}

function AboutForm({ slug }: { slug: string }) {
  const path = { idOrSlug: slug };
  const space = useGet("/api/v1/spaces/{idOrSlug}", { path });
  const patch = (body: Schemas["SpaceChange"]) =>
    api.patch("/api/v1/spaces/{idOrSlug}", { path, body, ifMatch: space.etag });
  const savePicture = (changed: Pick<Schemas["SpaceChange"], "logo" | "cover">) => patch(changed).then(space.reload);
  const change = async (body: Schemas["SpaceChange"]) => {
    await patch(body);
    toast(text("saved"));
    space.reload();
  };
  const save = async (values: FormValues) => {
    const { name = "", about = "" } = values;
    const body = {
      name,
      about,
      ...accessFromForm(values),
      joinWithoutWeight: values["startingWeight"] === "0",
      ballotLinks: values["ballotLinks"] === "yes",
    };
    await change(space.data?.token ? { name, about } : body);
  };
  return (
    <Await of={space} fallback={<Skeleton rows={4} />}>
      {(current) => (
        <>
          <Form action={text("save")} onSubmit={save}>
            <Field name="name" label={text("about.name")} defaultValue={current.name} required maxLength={100} />
            <TextArea name="about" label={text("about.text")} defaultValue={current.about} maxLength={2000} />
            {!current.token && (
              <>
                <AccessFields visibility={current.visibility} joining={current.joining} />
                <StartingWeightField isZero={current.joinWithoutWeight} />
                <ChoiceGroup
                  name="ballotLinks"
                  label={text("about.links")}
                  value={[current.ballotLinks ? "yes" : "no"]}
                  options={(["yes", "no"] as const).map((value) => ({
                    value,
                    label: text(`about.links.${value}`),
                    ...(value === "yes" && { hint: text("about.links.yes.hint") }),
                  }))}
                />
              </>
            )}
          </Form>
          {!current.token && <WeightScaleForm space={current} onSave={change} />}
          <Section title={pictures("pictures")}>
            <PictureField
              of="logo"
              hasPicture={current.logo !== null}
              spaceId={current.id}
              onChange={(logo) => savePicture({ logo })}
            >
              <SpaceLogo space={current} />
            </PictureField>
            <PictureField
              of="cover"
              hasPicture={current.cover !== null}
              spaceId={current.id}
              onChange={(cover) => savePicture({ cover })}
            >
              <SpaceBanner space={{ ...current, logo: null }} />
            </PictureField>
          </Section>
        </>
      )}
    </Await>
  );
}
