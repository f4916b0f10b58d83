package com.rechain.dao.notification.mail.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.facts.copy.SpaceName;
import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.render.MailContent.Link;
import com.rechain.dao.notification.news.feed.Notification;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.test.fake.TestSettings;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MailButtonsTest {
    private static final UUID SPACE = new UUID(1, 1);
    private static final UUID PROPOSAL = new UUID(2, 2);
    private static final UUID READER = new UUID(3, 3);
    private static final MailFacts FACTS =
            new MailFacts(
                    Map.of(),
                    Map.of(SPACE, new SpaceName(SPACE, "harbour", "Harbour")),
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    _ -> Optional.empty(),
                    _ -> Map.of(READER, "/vote#token"));

    @ParameterizedTest
    @CsvSource({
        "JOINED, , /s/harbour",
        "JOIN_REQUESTED, , /s/harbour/settings/requests",
        "MODERATION, MUTED, /s/harbour",
        "MODERATION, BANNED, /spaces"
    })
    void newsAboutASpaceLeadsToTheRightPage(NotificationKind kind, Variant variant, String path) {
        NotificationEvent news = NotificationEvent.ofSpace(kind, SPACE, SPACE).withVariant(variant);

        assertThat(buttons(Map.of()).plain(news, Language.EN, FACTS).url())
                .isEqualTo("https://dao.example" + path);
    }

    @Test
    void aReplyLeadsToItsComment() {
        NotificationEvent news =
                NotificationEvent.ofProposal(NotificationKind.REPLY, READER, SPACE, PROPOSAL)
                        .onComment(READER);

        assertThat(buttons(Map.of()).plain(news, Language.EN, FACTS))
                .isEqualTo(
                        new Link(
                                "Read the comment",
                                "https://dao.example/p/" + PROPOSAL + "#comment-" + READER));
    }

    @Test
    void anOperatorsOwnPageReplacesThePersonalLink() {
        NotificationEvent news =
                NotificationEvent.ofProposal(
                        NotificationKind.VOTE_ENDS_SOON, PROPOSAL, SPACE, PROPOSAL);
        Notification reminder =
                new Notification(READER, READER, news, Instant.EPOCH, null, null, null, null);
        MailButtons own = buttons(Map.of("dao.mail.proposal-path", "/votes/{id}"));

        assertThat(buttons(Map.of()).personal(reminder, Language.EN, FACTS))
                .contains(new Link("Vote now", "https://dao.example/vote#token"));
        assertThat(own.personal(reminder, Language.EN, FACTS)).isEmpty();
        assertThat(own.plain(news, Language.EN, FACTS).url())
                .isEqualTo("https://dao.example/votes/" + PROPOSAL);
    }

    private static MailButtons buttons(Map<String, String> settings) {
        return new MailButtons(
                new Phrases(), TestSettings.of(MailConfig.class, settings), "https://dao.example/");
    }
}
