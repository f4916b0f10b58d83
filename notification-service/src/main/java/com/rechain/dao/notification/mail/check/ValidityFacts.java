package com.rechain.dao.notification.mail.check;

import com.rechain.dao.notification.facts.copy.Delegations.DelegationEdge;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.recipient.MailLink;
import com.rechain.dao.notification.news.feed.Notification;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.preference.ChosenPreferences;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi.CommentState;
import com.rechain.dao.platform.domain.userservice.AccountInSpace;
import com.rechain.dao.platform.domain.userservice.AccountStanding;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The current data that decides whether the notifications in a batch of mails are still valid. Each
 * lookup runs when the first mail needs it, and throws if a service does not respond.
 *
 * @param standings each account's relation to a space: member, invited, banned and so on
 * @param missingVoters by proposal, the eligible recipients who have not voted
 * @param endedActions the proposals whose actions cannot be started again
 */
public record ValidityFacts(
        Instant now,
        Map<UUID, KnownProposal> proposals,
        Map<UUID, MailLink> links,
        Supplier<ChosenPreferences> preferences,
        Supplier<Map<AccountInSpace, AccountStanding>> standings,
        Function<UUID, Set<UUID>> missingVoters,
        Supplier<Map<UUID, CommentState>> comments,
        Supplier<Set<AccountInSpace>> mutes,
        Supplier<Set<DelegationEdge>> delegations,
        Supplier<Set<UUID>> endedActions) {
    AccountStanding standing(AccountInSpace who) {
        return Objects.requireNonNull(
                standings.get().get(who), "user-service has left out a reader");
    }

    /** Whether the event's comment exists and meets the condition. */
    boolean commentMatches(NotificationEvent news, Predicate<CommentState> condition) {
        CommentState comment = comments.get().get(Objects.requireNonNull(news.commentId()));
        return comment != null && condition.test(comment);
    }

    static AccountInSpace reader(Notification one) {
        return new AccountInSpace(Objects.requireNonNull(one.news().spaceId()), one.accountId());
    }

    static AccountInSpace actor(Notification one) {
        return new AccountInSpace(
                reader(one).spaceId(), Objects.requireNonNull(one.news().actorId()));
    }

    static DelegationEdge delegation(Notification one) {
        return new DelegationEdge(reader(one).spaceId(), actor(one).accountId(), one.accountId());
    }
}
