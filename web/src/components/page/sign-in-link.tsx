import { messages } from "../../i18n/messages";
import { ButtonLink } from "../form/button";

const text = messages<typeof import("../../i18n/common.en.json")>("common");

/** A button that opens the sign-in dialog. */
export function SignInLink({ label = text("sign-in") }: { label?: string }) {
  return <ButtonLink kind="primary" label={label} href="#sign-in" />;
}
