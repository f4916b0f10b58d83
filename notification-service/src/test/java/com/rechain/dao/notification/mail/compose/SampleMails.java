package com.rechain.dao.notification.mail.compose;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.notification.facts.client.VotingServiceApi.ResultResponse;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.SpaceName;
import com.rechain.dao.notification.facts.copy.VotePhase;
import com.rechain.dao.notification.facts.recipient.MailLink;
import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.meeting.MeetingFacts;
import com.rechain.dao.notification.mail.meeting.MeetingMail;
import com.rechain.dao.notification.mail.meeting.MeetingMailKind;
import com.rechain.dao.notification.mail.meeting.compose.MeetingMailRecipient;
import com.rechain.dao.notification.mail.meeting.compose.MeetingMailText;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.phrase.Templates;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.render.LocalTimes;
import com.rechain.dao.notification.mail.render.MailButtons;
import com.rechain.dao.notification.mail.render.MailContent;
import com.rechain.dao.notification.mail.render.MailFacts;
import com.rechain.dao.notification.mail.render.MailItems;
import com.rechain.dao.notification.mail.render.MailRenderer;
import com.rechain.dao.notification.mail.render.RenderedMail;
import com.rechain.dao.notification.news.feed.Notification;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.brand.BrandConfig;
import com.rechain.dao.platform.domain.userservice.Contact;
import com.rechain.dao.test.fake.TestSettings;
import io.quarkus.qute.Engine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Writes the most sent mails about one motion, without servers. */
final class SampleMails {
    static final String SPACE = "Harbour Housing Cooperative";
    static final UUID ID = new UUID(1, 1);
    private static final Instant END = Instant.parse("2026-12-24T17:00:00Z");
    private static final KnownProposal ROOF =
            new KnownProposal(
                    ID,
                    ID,
                    ID,
                    1,
                    "Repair the roof this summer",
                    VotePhase.OPEN,
                    END,
                    END,
                    null,
                    false);
    static final String RESULT =
            """
            {"decidedBy":"APPROVAL","result":{"system":"basic","outcome":"SUCCEEDED","winners":[1],"tied":[],
            "eligible":{"voters":"40","weight":"40"},"cast":{"ballots":"31","weight":"31"},
            "approval":{"base":"FOR_AGAINST","measured":"21","whole":"28","numerator":"1","denominator":"2"},
            "scores":[{"choice":1,"label":"For","score":"21"},{"choice":2,"label":"Against","score":"7"},{"choice":3,"label":"Abstain","score":"3"}]}}
            """;

    private final Phrases phrases = new Phrases();
    private final LocalTimes times = new LocalTimes(phrases);
    private final MailButtons buttons =
            new MailButtons(
                    phrases, TestSettings.of(MailConfig.class, Map.of()), "https://dao.example");
    private final MailRenderer renderer;
    private final Language language;
    private final Contact reader;

    SampleMails(Language language) throws IOException {
        this(language, false);
    }

    SampleMails(Language language, boolean sharesAddress) throws IOException {
        Engine engine = Engine.builder().addDefaults().build();
        for (String name : List.of("mail.txt", "mail.html")) {
            try (InputStream in = Templates.class.getResourceAsStream("/templates/" + name)) {
                engine.putTemplate(
                        name, engine.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
            }
        }
        this.renderer =
                new MailRenderer(
                        phrases,
                        new Templates(engine),
                        TestSettings.of(BrandConfig.class, Map.of()));
        this.language = language;
        this.reader =
                new Contact(
                        ID,
                        "ada@example.org",
                        language.code(),
                        "Europe/Berlin",
                        "Ada Okafor",
                        "ada",
                        sharesAddress,
                        null);
    }

    RenderedMail of(String kind) throws IOException {
        MailContent content =
                switch (kind) {
                    case "BALLOT" -> ballot();
                    case "INVITATION" -> invitation();
                    case "WITHDRAWAL", "WITHDRAWAL_CHANGEABLE" ->
                            news(
                                    event(NotificationKind.VOTE_OPENED)
                                            .withVariant(Variant.valueOf(kind))
                                            .withReason("Noor <b>"));
                    default -> news(event(NotificationKind.valueOf(kind)));
                };
        return renderer.write(
                reader.address(),
                language,
                content,
                kind.equals("BALLOT") ? null : "https://dao.example/unsubscribe");
    }

    RenderedMail ofMeeting(MeetingMailKind kind, MeetingFacts facts) {
        MailContent content =
                new MeetingMailText(
                                phrases,
                                times,
                                buttons,
                                facts,
                                new MeetingMailRecipient(reader, null))
                        .content(new MeetingMail(kind, ID, ID, false, END), "/personal");
        return renderer.write(reader.address(), language, content, null);
    }

    private static NotificationEvent event(NotificationKind kind) {
        return NotificationEvent.ofProposal(kind, ID, ID, ID);
    }

    private MailContent news(NotificationEvent news) throws IOException {
        ResultResponse result = new ObjectMapper().readValue(RESULT, ResultResponse.class);
        MailFacts facts =
                new MailFacts(
                        Map.of(),
                        Map.of(ID, new SpaceName(ID, "harbour", SPACE)),
                        Map.of(ID, ROOF),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        _ -> Optional.of(result),
                        _ -> Map.of(ID, "/personal"));
        Notification one = new Notification(ID, ID, news, END, null, null, null, null);
        return new NotificationMailComposer(
                        phrases, new MailItems(phrases, buttons, times), renderer, null, null)
                .content(List.of(one), reader, facts);
    }

    private MailContent ballot() {
        var vote = new BallotMailComposer.Vote(ROOF, SPACE, null, Map.of(ID, "/personal"));
        return new BallotMailComposer(phrases, renderer, buttons, times, null, null, null, null)
                .content(vote, reader, END);
    }

    private MailContent invitation() {
        Map<String, String> values =
                Map.of(
                        "space",
                        SPACE,
                        "invitedBy",
                        "Olga Berg",
                        "displayName",
                        reader.displayName(),
                        "timeZone",
                        reader.timeZone());
        ClaimedMail mail =
                new ClaimedMail(
                        ID,
                        "ACCEPT_INVITATION",
                        null,
                        null,
                        null,
                        ID,
                        values,
                        1,
                        END,
                        END,
                        END,
                        false,
                        false);
        return new RequestedMailComposer(phrases, renderer, buttons, times, null, null, null, null)
                .content(mail, new MailLink.Open("/personal", null, null), language);
    }
}
