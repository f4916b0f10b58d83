package com.rechain.dao.notification.mail.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.VotePhase;
import com.rechain.dao.notification.news.feed.Notification;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi.CommentState;
import com.rechain.dao.platform.domain.userservice.AccountInSpace;
import com.rechain.dao.platform.domain.userservice.AccountStanding;
import com.rechain.dao.platform.domain.userservice.Contact;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotificationValidityTest {
    private static final UUID SPACE = new UUID(1, 1);
    private static final UUID PROPOSAL = new UUID(2, 2);
    private static final UUID READER = new UUID(3, 3);
    private static final UUID ACTOR = new UUID(4, 4);
    private static final UUID COMMENT = new UUID(5, 5);
    private static final Instant NOW = Instant.parse("2026-05-10T12:00:00Z");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    INVITED          |                    | invited            | none
                    JOINED           |                    | MEMBER             | public
                    RESULT           | SUCCEEDED          | MEMBER             | public
                    JOIN_REQUESTED   |                    | ADMIN asks         | MODERATOR asks
                    JOIN_REQUESTED   |                    | OWNER asks         | OWNER
                    VOTE_OPENED      |                    | MEMBER             | public
                    VOTE_OPENED      | WITHDRAWAL         | MEMBER voted       | MEMBER over
                    VOTE_OPENED   | WITHDRAWAL_CHANGEABLE | MEMBER voted       | public
                    VOTE_ENDS_SOON   |                    | MEMBER             | MEMBER voted
                    VOTE_ENDS_SOON   |                    | MEMBER             | MEMBER over
                    DELEGATION       | TAKEN_BACK         | MEMBER             | public
                    REPLY            |                    | MEMBER             | MEMBER hidden
                    REPLY            |                    | MEMBER             | MEMBER takenDown
                    REPLY            |                    | MEMBER             | public
                    MENTION          |                    | MEMBER ada         | MEMBER
                    MENTION          |                    | MEMBER ada         | MEMBER ada hidden
                    MENTION          |                    | MEMBER ada         | public ada
                    MODERATION       | REMOVED            | none               | MEMBER
                    MODERATION       | BANNED             | banned             | none
                    MODERATION       | REFUSED            | public             | MEMBER
                    MODERATION       | REFUSED            | public             | public requesting
                    MODERATION       | MUTED              | MEMBER muted       | MEMBER
                    MODERATION       | COMMENT_REPORTED   | GUARDIAN reported  | AUTHOR reported
                    MODERATION       | COMMENT_REPORTED   | MODERATOR reported | MODERATOR
                    MODERATION       | COMMENT_HIDDEN     | public hidden      | public
                    MODERATION       | COMMENT_SHOWN      | public             | public hidden
                    MODERATION       | COMMENT_TAKEN_DOWN | public             | none
                    MODERATION       | CANCELED           | public             | none
                    MEMBERSHIP_CHANGED | WEIGHT           | MEMBER             | public
                    TRUSTEE          | OPEN               | public             | none
                    EXECUTION_FAILED |                    | ADMIN              | MEMBER
                    EXECUTION_FAILED |                    | public author      | author
                    """)
    void newsIsTrueInOneStateAndNotInTheOther(
            NotificationKind kind, Variant variant, String holds, String fails) {
        NotificationEvent news =
                NotificationEvent.ofProposal(kind, COMMENT, SPACE, PROPOSAL)
                        .withVariant(variant)
                        .withActor(ACTOR)
                        .onComment(COMMENT);
        Notification notification =
                new Notification(COMMENT, READER, news, NOW, null, null, null, null);
        Contact ada = new Contact(READER, "ada@example.org", "en", null, "Ada", "ada");

        assertThat(new NotificationValidity(notification, ada, facts(holds)).isStillValid())
                .isTrue();
        assertThat(new NotificationValidity(notification, ada, facts(fails)).isStillValid())
                .isFalse();
    }

    @Test
    void aSummaryKeepsEachWithdrawalBesideTheStartOfItsVote() {
        NotificationEvent start =
                NotificationEvent.ofProposal(
                        NotificationKind.VOTE_OPENED, PROPOSAL, SPACE, PROPOSAL);
        NotificationEvent withdrawal = start.withVariant(Variant.WITHDRAWAL);
        List<Notification> all =
                Stream.of(start, withdrawal.withReason("Noor"), withdrawal.withReason("Ben"))
                        .map(news ->
                                new Notification(
                                        UUID.randomUUID(),
                                        READER,
                                        news,
                                        NOW,
                                        null,
                                        null,
                                        null,
                                        null))
                        .toList();

        assertThat(NotificationCheck.withoutRepeats(all)).isEqualTo(all);
    }

    /** The facts that these words name. A word in capitals is the role of the reader. */
    private static ValidityFacts facts(String words) {
        List<String> is = List.of(words.split(" "));
        String role = is.getFirst().matches("[A-Z]+") ? is.getFirst() : null;
        AccountInSpace reader = new AccountInSpace(SPACE, READER);
        Map<AccountInSpace, AccountStanding> standings =
                Map.of(
                        reader,
                        new AccountStanding(
                                SPACE,
                                READER,
                                role,
                                is.contains("banned"),
                                role != null || is.contains("public"),
                                is.contains("requesting"),
                                is.contains("invited")),
                        new AccountInSpace(SPACE, ACTOR),
                        new AccountStanding(
                                SPACE, ACTOR, null, false, true, is.contains("asks"), false));
        KnownProposal proposal =
                new KnownProposal(
                        PROPOSAL,
                        SPACE,
                        is.contains("author") ? READER : ACTOR,
                        1,
                        "New oars",
                        VotePhase.OPEN,
                        NOW,
                        is.contains("over") ? NOW : NOW.plusSeconds(1),
                        null,
                        false);
        CommentState comment =
                new CommentState(
                        COMMENT,
                        is.contains("takenDown"),
                        is.contains("hidden"),
                        is.contains("reported"),
                        is);
        return new ValidityFacts(
                NOW,
                Map.of(PROPOSAL, proposal),
                Map.of(),
                () -> {
                    throw new AssertionError("Preferences do not decide what is true");
                },
                () -> standings,
                _ -> is.contains("voted") ? Set.of() : Set.of(READER),
                () -> Map.of(COMMENT, comment),
                () -> is.contains("muted") ? Set.of(reader) : Set.of(),
                Set::of,
                Set::of);
    }
}
