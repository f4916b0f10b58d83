import "../common";
import { useRef } from "preact/hooks";
import type { Schemas } from "../api/types";
import { useGet } from "../api/use";
import { AddressLink } from "./link/address";
import { ClosedLink, WaitingLink } from "./link/closed";
import { InvitationLink } from "./link/invitation";
import { PasswordLink } from "./link/password";
import { SignInByLink } from "./link/sign-in";
import { useLinkToken, useMailLanguage } from "./link/token";

const PAGES = {
  ACCEPT_INVITATION: InvitationLink,
  CHANGE_ADDRESS: AddressLink,
  CONFIRM_ADDRESS: AddressLink,
  RESET_PASSWORD: PasswordLink,
  SIGN_IN: SignInByLink,
  UNDO_ADDRESS_CHANGE: AddressLink,
};

/** Where links in mails lead to. Opening it changes nothing: mail programs open links by themselves. */
export default function MailedLink() {
  const token = useLinkToken();
  return token === "" ? <ClosedLink problem={null} /> : <OpenLink key={token} token={token} />;
}

function OpenLink({ token }: { token: string }) {
  // Signing in would read it again, when it is used up.
  const known = useRef<Schemas["Link"] | null>(null);
  const { data, problem, again } = useGet(known.current ? null : "/api/v1/links/{token}", { path: { token } });
  known.current ??= data;
  const link = known.current;
  useMailLanguage(link?.words["locale"]);
  if (link === null) {
    return <WaitingLink problem={problem} again={again} />;
  }
  const Kind = link.kind === "BALLOT" ? null : PAGES[link.kind];
  return Kind ? <Kind link={link} token={token} /> : <ClosedLink problem={null} />;
}
