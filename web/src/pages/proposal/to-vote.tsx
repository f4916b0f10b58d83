import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { account } from "../../api/account/session";
import { Empty } from "../../parts/list/empty";
import { SignInLink } from "../../parts/page/sign-in-link";
import { useStore } from "../../store";
import { words } from "../../words/words";

const text = words<typeof import("../../words/proposal.en.json")>("proposal");

/** Whether the address leads to the ballot, as links in mails do. */
export const isLinkToVote = (): boolean => location.hash === "#vote";

/** Scrolls there and takes the focus along. */
function goTo(selector: string): void {
  const element = document.querySelector<HTMLElement>(selector);
  element?.scrollIntoView();
  element?.focus({ preventScroll: true });
}

/** Leads past the text to the ballot. It stays on the first screen however long the title is. */
export function ToVoteButton() {
  return (
    <button type="button" class="button primary to-vote" onClick={() => goTo("#vote")}>
      {text("to-vote")}
    </button>
  );
}

/** The place of the vote. People whom a link brings here have not seen the heading, so the title is repeated for them. */
export function VoteAnchor({ title, children }: { title: string; children: ComponentChildren }) {
  const [isLinked] = useState(isLinkToVote);
  const reader = useStore(account)?.id;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a guest gets the ballot by signing in
  useEffect(() => {
    if (isLinked) {
      goTo("#vote");
    }
  }, [isLinked, reader]);
  return (
    <div id="vote" tabIndex={-1}>
      {isLinked && (
        <p class="vote-subject">
          <strong dir="auto">{title}</strong>{" "}
          <button type="button" class="link" onClick={() => goTo("main h1")}>
            {text("to-text")}
          </button>
        </p>
      )}
      {children}
    </div>
  );
}

/** For a guest whom a link brings to a ballot that only members can see. */
export function SignInToVote() {
  return (
    <Empty icon="lock" title={text("guest")}>
      <p class="quiet">{text("guest.hint")}</p>
      <SignInLink label={text("guest.action")} />
    </Empty>
  );
}
