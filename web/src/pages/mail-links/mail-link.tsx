import { useEffect, useRef } from "preact/hooks";
import { Problem } from "../../api/problem";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { navigate } from "../../shell/router";
import { EmailAddressLink } from "./address-link";
import { InvitationLink } from "./invitation-link";
import { ClosedLink, LoadingLink } from "./link-states";
import { ResetPasswordLink } from "./reset-password-link";
import { SignInByLink } from "./sign-in-link";
import { mailedProposalPath, useLinkToken, useMailLanguage } from "./use-link-token";

const PAGES = {
  ACCEPT_INVITATION: InvitationLink,
  CHANGE_ADDRESS: EmailAddressLink,
  CONFIRM_ADDRESS: EmailAddressLink,
  RESET_PASSWORD: ResetPasswordLink,
  SIGN_IN: SignInByLink,
  UNDO_ADDRESS_CHANGE: EmailAddressLink,
};

/**
 * The landing page of links in e-mails. It picks a component by the kind of link. Opening the page changes nothing,
 * because some mail programs open links automatically.
 */
export default function MailLinkPage() {
  const token = useLinkToken();
  return token === "" ? <ClosedLink problem={null} /> : <ResolvedLink key={token} token={token} />;
}

function ResolvedLink({ token }: { token: string }) {
  // Keep the first response: signing in would load the link again, after it is used up.
  const known = useRef<Schemas["Link"] | null>(null);
  const { data, problem, reload } = useGet(known.current ? null : "/api/v1/links/{token}", { path: { token } });
  known.current ??= data;
  const link = known.current;
  useMailLanguage(link?.words["locale"]);
  // An invitation link works only once. After that, redirect to the proposal that the mail is about.
  const next = link === null && problem instanceof Problem && problem.code === "link-closed" && mailedProposalPath();
  useEffect(() => void (next && navigate(next, { replace: true })), [next]);
  if (link === null) {
    return <LoadingLink problem={next ? null : problem} reload={reload} />;
  }
  const Kind = link.kind === "BALLOT" ? null : PAGES[link.kind];
  return Kind ? <Kind link={link} token={token} /> : <ClosedLink problem={null} />;
}
