import { useState } from "preact/hooks";
import { Field, VerbatimField } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { messages } from "../../../i18n/messages";
import { partialSlug, toSlug } from "./slug";

const text = messages<typeof import("../../../i18n/new-space.en.json")>("new-space");

/** The fields for a space's name and slug. The slug follows the name until the user edits it. */
export function NameAndSlugFields({ draft }: { draft: FormValues }) {
  const [slug, setSlug] = useState(draft["slug"] ?? "");
  const [isEdited, setEdited] = useState(slug !== "" && slug !== toSlug(draft["name"] ?? ""));
  const follow = (name: string) => {
    if (!isEdited) {
      setSlug(toSlug(name));
    }
  };
  const change = (typed: string) => {
    setEdited(typed !== "");
    setSlug(partialSlug(typed));
  };
  return (
    <>
      <Field
        name="name"
        label={text("name")}
        maxLength={100}
        required
        onInput={(event) => follow(event.currentTarget.value)}
      />
      <VerbatimField
        name="slug"
        label={text("address")}
        hint={
          <>
            {text("address.hint")}{" "}
            <bdi dir="ltr">
              {location.host}/s/<strong>{toSlug(slug) || "…"}</strong>
            </bdi>
          </>
        }
        value={slug}
        onInput={(event) => change(event.currentTarget.value)}
      />
    </>
  );
}
