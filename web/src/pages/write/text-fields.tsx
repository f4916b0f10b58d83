import { useState } from "preact/hooks";
import { Field } from "../../components/form/field";
import { FoldedFields } from "../../components/form/folded-fields";
import { MarkdownEditor } from "../../components/text/markdown-editor";
import { WithAttachments } from "../../files/with-attachments";
import { messages } from "../../i18n/messages";
import type { DraftFieldsProps, MotionFieldsProps } from "./draft/draft-values";
import { hasOptions } from "./draft-rules";
import { TEXT_LIMITS } from "./validation";
import { OptionFields } from "./vote/option-fields";

const text = messages<typeof import("../../i18n/write.en.json")>("write");

/** The title, options and text of a draft. For a vote with options, an empty text field starts collapsed. */
export function TextFields({ values, change }: DraftFieldsProps) {
  const [isFolded] = useState(hasOptions(values.system) && values.body === "");
  const body = <BodyField values={values} change={change} />;
  return (
    <>
      <Field
        name="title"
        label={text(values.system === "election" ? "title" : "question")}
        value={values.title}
        maxLength={TEXT_LIMITS.title}
        required
        onInput={({ currentTarget }) => change({ title: currentTarget.value })}
      />
      {hasOptions(values.system) && <OptionFields system={values.system} value={values} onChange={change} />}
      {isFolded ? <FoldedFields title={text("body.add")}>{body}</FoldedFields> : body}
    </>
  );
}

/** The text of a vote, with its pictures and documents. */
export function BodyField({ path = "", values, change }: Omit<MotionFieldsProps, "settings">) {
  return (
    <WithAttachments>
      <MarkdownEditor
        name={`${path}body`}
        label={text("body")}
        rows={2}
        value={values.body}
        onChange={(body) => change({ body })}
      />
    </WithAttachments>
  );
}
