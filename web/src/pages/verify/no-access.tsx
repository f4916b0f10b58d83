import { account } from "../../api/account/session";
import { Notice } from "../../components/page/notice";
import { Section } from "../../components/page/page";
import { SignInLink } from "../../components/page/sign-in-link";
import { messages } from "../../i18n/messages";
import { useStore } from "../../store";
import { PickedArchive } from "./picked-archive";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

/** Offers sign-in or an archive check to a user who scanned the minutes' QR code but may not see `id`. */
export default function NoAccess({ id, why }: { id: string; why: string }) {
  const me = useStore(account);
  return (
    <>
      <Notice icon="lock" remedy={me === null && <SignInLink />}>
        {why}
      </Notice>
      <Section title={text("file.have")}>
        <PickedArchive expected={id} />
      </Section>
    </>
  );
}
