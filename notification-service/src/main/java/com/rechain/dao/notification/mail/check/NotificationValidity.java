package com.rechain.dao.notification.mail.check;

import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.kind.VoteMessage;
import com.rechain.dao.notification.facts.recipient.MailLink;
import com.rechain.dao.notification.news.feed.Notification;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi.CommentState;
import com.rechain.dao.platform.domain.userservice.AccountStanding;
import com.rechain.dao.platform.domain.userservice.Contact;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides, just before a mail is sent, whether a notification is still valid and whether its
 * recipient (the "reader") may still see it.
 */
final class NotificationValidity {
    private final Notification notification;
    private final NotificationEvent news;
    private final Contact person;
    private final ValidityFacts facts;

    NotificationValidity(Notification notification, Contact person, ValidityFacts facts) {
        this.notification = notification;
        this.news = notification.news();
        this.person = person;
        this.facts = facts;
    }

    boolean isStillValid() {
        return switch (news.kind()) {
            case INVITED -> isInvited();
            case JOINED, RESULT, MEMBERSHIP_CHANGED -> reader().isMember();
            case TRUSTEE -> reader().seesSpace();
            case JOIN_REQUESTED ->
                    reader().isAdmin()
                            && facts.standing(ValidityFacts.actor(notification)).requesting();
            case VOTE_OPENED, VOTE_ENDS_SOON -> canStillVote();
            case DELEGATION ->
                    reader().isMember() && (news.variant() != Variant.GIVEN || isDelegate());
            case REPLY ->
                    reader().isMember() && facts.commentMatches(news, CommentState::isReadable);
            case MENTION -> reader().isMember() && isMentioned();
            case MODERATION -> isModerationInForce();
            case EXECUTION_FAILED -> isFailureOpen();
        };
    }

    /** Whether the current text of the comment mentions the reader. */
    boolean isMentioned() {
        return facts.commentMatches(
                news,
                comment -> comment.isReadable() && comment.mentions().contains(person.handle()));
    }

    private boolean isInvited() {
        UUID linkId = news.linkId();
        // An account that had no confirmed mail address at the time got no link.
        return linkId == null
                ? reader().invited()
                : facts.links().get(linkId) instanceof MailLink.Open;
    }

    private boolean canStillVote() {
        KnownProposal proposal = proposal();
        return proposal != null
                && proposal.isOpenAt(facts.now())
                && reader().isMember()
                && (news.isWithdrawal()
                        || (proposal.kind().sends(VoteMessage.OPENING_WITHOUT_BALLOT_CHECK)
                                && news.kind() == NotificationKind.VOTE_OPENED)
                        || facts.missingVoters().apply(proposal.id()).contains(person.id()));
    }

    private boolean isDelegate() {
        return facts.delegations().get().contains(ValidityFacts.delegation(notification));
    }

    private boolean isModerationInForce() {
        AccountStanding reader = reader();
        return switch (Objects.requireNonNull(news.variant())) {
            case REMOVED -> !reader.isMember();
            case BANNED -> reader.banned();
            case REFUSED -> !reader.isMember() && !reader.requesting();
            case MUTED -> reader.isMember() && isMuted();
            case UNMUTED -> reader.isMember() && !isMuted();
            case COMMENT_REPORTED ->
                    reader.isModerator() && facts.commentMatches(news, CommentState::reported);
            case COMMENT_HIDDEN ->
                    reader.seesSpace() && facts.commentMatches(news, CommentState::hidden);
            case COMMENT_SHOWN ->
                    reader.seesSpace() && facts.commentMatches(news, CommentState::isReadable);
            // These acts of moderation cannot be undone.
            case COMMENT_TAKEN_DOWN, CANCELED, VETOED -> reader.seesSpace();
            case SUCCEEDED,
                    DEFEATED,
                    NO_QUORUM,
                    TIED,
                    SURVEY_DONE,
                    GIVEN,
                    TAKEN_BACK,
                    WEIGHT,
                    ROLE,
                    BEGIN,
                    CONTINUE,
                    OPEN,
                    WITHDRAWAL,
                    WITHDRAWAL_CHANGEABLE ->
                    throw new IllegalStateException(news.variant() + " is no act of moderators");
        };
    }

    private boolean isMuted() {
        return facts.mutes().get().contains(ValidityFacts.reader(notification));
    }

    private boolean isFailureOpen() {
        KnownProposal proposal = proposal();
        return proposal != null
                && !facts.endedActions().get().contains(proposal.id())
                && (reader().isAdmin()
                        || (reader().seesSpace() && proposal.authorId().equals(person.id())));
    }

    private @Nullable KnownProposal proposal() {
        return facts.proposals().get(Objects.requireNonNull(news.proposalId()));
    }

    private AccountStanding reader() {
        return facts.standing(ValidityFacts.reader(notification));
    }
}
