import { Problem } from "../api/problem";
import { Field } from "../components/form/field";
import { Form } from "../components/form/form";
import { messages } from "../i18n/messages";

const text = messages<typeof import("../i18n/secret.en.json")>("secret");

interface Props {
  action: string;
  isRight(code: string): boolean | Promise<boolean>;
  onCode(code: string): Promise<unknown>;
}

/** Asks for the code on a trustee's recovery sheet. */
export function CodeForm({ action, isRight, onCode }: Props) {
  const send = async (typed: unknown) => {
    const code = String(typed).replace(/[\s-]/g, "");
    if (!/^[1-9A-HJ-NP-Za-km-z]{22}$/.test(code) || !(await isRight(code))) {
      throw new Problem("malformed-request", 400, "", [{ field: "code", rule: "", message: text("code.wrong") }]);
    }
    await onCode(code);
  };
  return (
    <Form action={action} onSubmit={({ code }) => send(code)}>
      <Field
        name="code"
        label={text("code")}
        hint={text("code.hint")}
        dir="ltr"
        autocomplete="off"
        autocapitalize="off"
        autocorrect="off"
        spellcheck={false}
        required
      />
    </Form>
  );
}
