import type { Schemas } from "../../../api/types";
import { Icon, type IconName } from "../../../components/picture/icon";
import { RelativeTime, useNow } from "../../../components/text/time";
import { PersonName } from "../../../connected/person";
import { intlFormatter } from "../../../i18n/intl-cache";
import { messages } from "../../../i18n/messages";
import { formatDecimal } from "../../../i18n/weights";
import { notificationPath } from "./link";
import { translatedReason } from "./reason";

const text = messages<typeof import("../../../i18n/notifications.en.json")>("notifications");

type Notification = Schemas["Notification"];

const ICONS: Record<Notification["kind"], IconName> = {
  INVITED: "people",
  JOINED: "people",
  JOIN_REQUESTED: "people",
  VOTE_OPENED: "vote",
  VOTE_ENDS_SOON: "clock",
  RESULT: "check",
  DELEGATION: "vote",
  REPLY: "talk",
  MENTION: "talk",
  MODERATION: "alert",
  EXECUTION_FAILED: "alert",
  MEMBERSHIP_CHANGED: "people",
  TRUSTEE: "key",
};

/** One notification in the inbox, as a sentence that links to its subject. */
export function NotificationCard({ of, onOpen }: { of: Notification; onOpen(): void }) {
  const { kind, spaceName, endsAt, reason, shownAt, readAt } = of;
  const asksToVote = (kind === "VOTE_OPENED" || kind === "VOTE_ENDS_SOON") && endsAt !== null;
  const now = useNow(endsAt ?? shownAt);
  const isOpen = asksToVote && !of.voteOver && now < new Date(endsAt);
  const isCandidateWithdrawal = of.variant === "WITHDRAWAL" || of.variant === "WITHDRAWAL_CHANGEABLE";
  const isOver = asksToVote ? !isOpen && !isCandidateWithdrawal : kind === "TRUSTEE" && of.voteOver;
  return (
    <div class={readAt === null ? "card news unread" : "card news"}>
      <Icon name={ICONS[kind]} />
      <div>
        <h3>
          <a href={notificationPath(of)} onClick={onOpen}>
            <NotificationSentence of={of} isOver={isOver} />
          </a>
        </h3>
        {reason && !isCandidateWithdrawal && (
          <p class="quiet" dir="auto">
            {translatedReason(of)}
          </p>
        )}
        <div class="facts">
          {readAt === null && <span class="hidden">{text("new")}</span>}
          {spaceName && <span dir="auto">{spaceName}</span>}
          {!isOver && !isOpen && (
            <time dateTime={shownAt}>
              {intlFormatter("DateTimeFormat", { dateStyle: "short" }).format(new Date(shownAt))}
            </time>
          )}
          {isOpen && <span>{text.with("until", { when: <RelativeTime at={endsAt} /> })}</span>}
        </div>
      </div>
    </div>
  );
}

function NotificationSentence({ of, isOver }: { of: Notification; isOver: boolean }) {
  const { kind, variant, actorId, spaceName, proposalTitle, change } = of;
  return (
    <>
      {text.with(isOver ? "over" : messageKey(kind, variant), {
        actor: actorId === null ? text("someone") : <PersonName id={actorId} />,
        space: <bdi>{spaceName ?? text("a-space")}</bdi>,
        proposal: <bdi>{proposalTitle ?? text("a-proposal")}</bdi>,
        candidate: <bdi>{of.reason}</bdi>,
        ...(variant === "WEIGHT" &&
          change && { before: formatDecimal(change.before), after: formatDecimal(change.after) }),
      })}
    </>
  );
}

/** Falls back to a general message for kinds that are newer than this app. */
function messageKey(kind: string, variant: string | null): Parameters<typeof text>[0] {
  const key = variant === null ? kind : `${kind}.${variant}`;
  return (text.find(key) === null ? "other" : key) as Parameters<typeof text>[0];
}
