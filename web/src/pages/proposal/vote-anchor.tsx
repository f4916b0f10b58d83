// The `#vote` anchor on the page of a proposal, and the links that lead to it.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { account } from "../../api/account/session";
import { SignInPrompt } from "../../components/page/sign-in-prompt";
import { messages } from "../../i18n/messages";
import { useStore } from "../../store";

const text = messages<typeof import("../../i18n/proposal.en.json")>("proposal");

/** The target named by the URL's fragment: the ballot, a trustee's button, or the result. */
const linkTarget = () => (["vote", "open-result", "result"] as const).find((name) => location.hash === `#${name}`);

export const isLinkToVote = (): boolean => linkTarget() !== undefined;

/** Focuses the element that matches `selector`, and scrolls to the one that matches `top`. */
function goTo(selector: string, top = selector): void {
  document.querySelector(top)?.scrollIntoView();
  document.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
}

interface Props {
  title: string;
  /** Whether the proposal's text is above the vote. If not, the page's heading stays in view. */
  followsText: boolean;
  children: ComponentChildren;
}

/** Wraps the vote. For users who arrive by a link to it, it repeats the title that they have scrolled past. */
export function VoteAnchor({ title, followsText, children }: Props) {
  const [isLinked] = useState(isLinkToVote);
  const userId = useStore(account)?.id;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a guest gets the ballot by signing in
  useEffect(() => {
    if (isLinked) {
      goTo("#vote", followsText && !matchMedia("(min-width: 56rem)").matches ? "#vote" : "main h1");
    }
  }, [isLinked, userId]);
  return (
    <div id="vote" tabIndex={-1}>
      {isLinked && followsText && (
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

/** The sign-in prompt for a guest who follows a link to a members-only vote. */
export function SignInToVote() {
  const name = linkTarget();
  if (name === undefined) {
    return <SignInPrompt />;
  }
  return (
    <SignInPrompt
      title={text(name === "result" ? "guest.result" : "guest")}
      label={text(name === "vote" ? "guest.action" : `guest.action.${name}`)}
    />
  );
}
