// Redeems a personal meeting link before showing the page. The tab stores the token, so a reload still works.
import type { ComponentChildren } from "preact";
import { Fragment } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { type OpenedMeetingLink, openMeetingLink } from "../../api/account/meeting-link";
import { account, type LinkAccess, linkAccess } from "../../api/account/session";
import { Problem } from "../../api/problem";
import type { Schemas } from "../../api/types";
import { Button, ButtonLink } from "../../components/form/button";
import { Page } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { useStore } from "../../store";
import { LoadingLink } from "./link-states";
import { forgetLinkToken, useLinkToken, useMailLanguage } from "./use-link-token";

const text = messages<typeof import("../../i18n/link.en.json")>("link");
const RETRY_MILLIS = 3_000;

interface Props {
  meetingId: string;
  /** `link` is null if the normal session applies: there is no link, or its owner is signed in. */
  children(link: Schemas["MeetingAccess"] | null): ComponentChildren;
}

export function MeetingLinkGate(props: Props) {
  return <TokenGate key={props.meetingId} {...props} />;
}

function TokenGate(props: Props) {
  const token = useLinkToken();
  return token === "" ? props.children(null) : <OpenedLink key={token} token={token} {...props} />;
}

function OpenedLink({ meetingId, token, children }: Props & { token: string }) {
  const { opened, problem, retry } = useOpenedLink(meetingId, token);
  const user = useStore(account);
  const neededAccess = opened && opened.grant.voter.id !== user?.id ? opened.access : null;
  const [inUse, setInUse] = useState<LinkAccess | null>(null);
  useMailLanguage(opened?.grant.voter.locale);
  useLayoutEffect(() => {
    linkAccess.set(neededAccess);
    setInUse(neededAccess);
    return () => linkAccess.set(null);
  }, [neededAccess]);
  if (isRefusal(problem)) {
    return <EndedLink />;
  }
  if (opened === null || inUse !== neededAccess) {
    return <LoadingLink problem={problem} reload={retry} />;
  }
  return <Fragment key={String(neededAccess === null)}>{children(neededAccess && opened.grant)}</Fragment>;
}

/** Exchanges the link, with retries. Renewals report only permanent errors; the page handles network errors. */
function useOpenedLink(meetingId: string, token: string) {
  const [opened, setOpened] = useState<OpenedMeetingLink | null>(null);
  const [problem, setProblem] = useState<Error | null>(null);
  const [attempt, setAttempt] = useState(0);
  useEffect(() => {
    let isCurrent = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    openMeetingLink(
      { meetingId, token },
      (cause) => isRefusal(cause) && setProblem(cause as Problem),
      (grant) => setOpened((last) => (last && last.grant.readOnly !== grant.readOnly ? { ...last, grant } : last)),
    ).then(
      (link) => {
        if (isCurrent) {
          setProblem(null);
          setOpened(link);
        }
      },
      (cause) => {
        if (isCurrent) {
          setProblem(cause);
          timer = isRefusal(cause) ? undefined : setTimeout(() => setAttempt(attempt + 1), RETRY_MILLIS);
        }
      },
    );
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [meetingId, token, attempt]);
  return { opened, problem, retry: () => setAttempt(attempt + 1) };
}

function isRefusal(cause: unknown): boolean {
  return cause instanceof Problem && cause.status < 500 && !cause.isTransient;
}

/** Says that the link has ended. It does not redirect, because another person may be signed in on this device. */
function EndedLink() {
  return (
    <Page title={text("meeting.ended")} lead={text("meeting.ended.lead")} narrow>
      <p class="row">
        <Button kind="primary" label={text("code.open")} onClick={forgetLinkToken} />
        <ButtonLink label={text("code")} href="/code" />
      </p>
    </Page>
  );
}
