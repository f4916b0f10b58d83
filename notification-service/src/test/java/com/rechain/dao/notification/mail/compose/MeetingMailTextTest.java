package com.rechain.dao.notification.mail.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.notification.facts.client.MeetingBallotsApi.NamedBallot;
import com.rechain.dao.notification.facts.client.VotingServiceApi.ResultResponse;
import com.rechain.dao.notification.mail.meeting.AgendaItemPlainText;
import com.rechain.dao.notification.mail.meeting.MeetingFacts;
import com.rechain.dao.notification.mail.meeting.MeetingMailKind;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.render.RenderedMail;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.domain.meeting.MeetingCorrection;
import com.rechain.dao.platform.domain.meeting.MeetingCorrection.CorrectedPart;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingNotice;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.meeting.MeetingText;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.userservice.Contact;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the mails about a meeting say. */
class MeetingMailTextTest {
    private static final UUID ADA = SampleMails.ID;
    private static final UUID BEN = new UUID(2, 2);
    private static final Instant START = Instant.parse("2027-03-04T18:00:00Z");

    private static final String WORDING =
            "The fee is **60**.\n\n1. From May\n2. For <b>all</b> adults who row\n\n[Accounts](/files/%s.pdf)"
                    .formatted("a".repeat(32));

    private final Map<UUID, ResultResponse> results = new HashMap<>();
    private final List<NamedBallot> ballots = new ArrayList<>();
    private final List<MeetingItem> items;

    MeetingMailTextTest() throws IOException {
        MeetingAmendment fifty =
                new MeetingAmendment(
                        BEN,
                        BEN,
                        START,
                        MeetingAmendment.AmendmentState.ADOPTED,
                        "",
                        text("A fee of 50"),
                        null,
                        null,
                        List.of(vote("FIRST", "OWN")));
        items =
                List.of(
                        item("Welcome", true),
                        item("A fee of 60", true, vote("FIRST", "PAPER"))
                                .withAmendments(List.of(fifty))
                                .amendedTo(fifty.text()),
                        item(
                                "The board",
                                true,
                                vote("FIRST", "URN"),
                                vote("SECOND_ROUND", "PROXY")),
                        item(
                                "New oars",
                                false,
                                new MeetingVote(
                                        BEN,
                                        MeetingVote.VoteKind.FIRST,
                                        "",
                                        START,
                                        START,
                                        List.of(),
                                        "CANCELED",
                                        null,
                                        "",
                                        null,
                                        null,
                                        false,
                                        List.of()),
                                vote("AGAIN", null)));
    }

    @Test
    void theNoticeHasTimePlaceAndTheAgendaAsItWasSent() throws IOException {
        RenderedMail mail = write(MeetingMailKind.NOTICE, MeetingForm.HYBRID, Language.EN, true);

        assertThat(mail.subject()).isEqualTo("Notice of meeting: Spring meeting");
        assertThat(mail.text())
                .containsSubsequence(
                        "Hello Ada Okafor",
                        "in person and online",
                        "Thursday, March 4, 2027, 7:00",
                        "Place: The boathouse",
                        "How to join online: Dial 123",
                        "at most 2",
                        "1. Welcome\n2. A fee of 60\n3. The board\n",
                        "Do not forward")
                .doesNotContain("New oars");
    }

    @Test
    void theNoticeHasTheConvenerTheWordingAndTheDocuments() throws IOException {
        RenderedMail mail = write(MeetingMailKind.NOTICE, MeetingForm.HALL, Language.EN, true);

        assertThat(mail.text())
                .containsSubsequence(
                        "Called by: The board",
                        "Please bring your card.",
                        "The fee is 60.\n(1) From May\n(2) For <b>…\nThe whole text",
                        "Document, on the meeting’s page: Accounts")
                .doesNotContain("/files/");
    }

    @Test
    void aPostponementNamesBothDatesAndRepeatsTheAgenda() throws IOException {
        RenderedMail mail = write(MeetingMailKind.CORRECTED, MeetingForm.HALL, Language.EN, true);

        assertThat(mail.subject()).isEqualTo("New date: Spring meeting");
        assertThat(mail.text())
                .containsSubsequence(
                        "Changed: time\n",
                        "no longer takes place on Wednesday, March 3",
                        "Reason: Snow",
                        "Start: Thursday, March 4",
                        "1. Welcome");
    }

    private static MeetingStep postponement() {
        Instant old = START.minusSeconds(86_400);
        return new MeetingStep(
                MeetingStep.StepKind.CORRECTED,
                old,
                ADA,
                null,
                null,
                "Snow",
                new MeetingCorrection(
                        List.of(CorrectedPart.START, CorrectedPart.END),
                        List.of(),
                        new MeetingNotice(
                                "",
                                MeetingForm.HALL,
                                old,
                                old,
                                null,
                                null,
                                null,
                                true,
                                List.of())));
    }

    @Test
    void theClosingMailHasEveryVoteAndEachBallotInTheReadersName() throws IOException {
        assertThat(write(MeetingMailKind.RESULTS, MeetingForm.HALL, Language.EN, true).text())
                .containsSubsequence(
                        "2. A fee of 50 · amendment\nAccepted.\nYou voted online on Thursday",
                        "75% of the votes present or represented",
                        "Present or represented: 33 of 40",
                        "- For: 21",
                        "2. A fee of 50\nAccepted.\nThe tellers entered for you: Against",
                        "3. The board\nAccepted.\nThe tellers noted that you voted",
                        "3. The board · second round\nAccepted.\n0xbbbb…bbbb · Ben voted with your proxy.",
                        "4. New oars · not in the notice · entered afterwards\nThe vote was canceled.",
                        "4. New oars · repeated vote · not in the notice\nAccepted.\nNo ballot was cast in your name.");
    }

    @Test
    void aMemberWhoCannotSignInIsNotToldToSignOut() throws IOException {
        assertThat(write(MeetingMailKind.LINK_USED, MeetingForm.HALL, Language.EN, true).text())
                .contains("Sign out everywhere");
        assertThat(write(MeetingMailKind.LINK_USED, MeetingForm.HALL, Language.EN, false).text())
                .contains("Tell the chair")
                .doesNotContain("Sign out");
    }

    @ParameterizedTest
    @EnumSource
    void everyMailNamesItsMeetingAndHasOneButton(Language language) throws IOException {
        for (MeetingMailKind kind : MeetingMailKind.values()) {
            for (MeetingForm form : MeetingForm.values()) {
                RenderedMail mail = write(kind, form, language, true);

                assertThat(mail.subject()).contains("Spring meeting");
                assertThat(mail.html())
                        .containsOnlyOnce("<a ")
                        .contains("https://dao.example/personal");
            }
        }
    }

    private RenderedMail write(
            MeetingMailKind kind, MeetingForm form, Language language, boolean signsIn)
            throws IOException {
        MeetingDetails details =
                new MeetingDetails(
                        "Spring meeting",
                        form,
                        START,
                        START.plusSeconds(7200),
                        "The boathouse",
                        "Dial 123",
                        2,
                        true,
                        null,
                        "The board",
                        "Please bring your card.");
        Meeting meeting =
                new Meeting(
                        ADA,
                        ADA,
                        MeetingState.NOTICED,
                        details,
                        null,
                        items,
                        List.of(postponement()),
                        "",
                        null,
                        null,
                        0,
                        null,
                        1,
                        1,
                        null);
        return new SampleMails(language, !signsIn)
                .ofMeeting(
                        kind,
                        new MeetingFacts(
                                meeting,
                                SampleMails.SPACE,
                                null,
                                null,
                                results,
                                Map.of(ADA, ballots),
                                Map.of(
                                        BEN,
                                        new Contact(
                                                BEN,
                                                null,
                                                null,
                                                null,
                                                "Ben",
                                                null,
                                                false,
                                                "0x" + "b".repeat(40))),
                                Map.of(items.get(1).id(), AgendaItemPlainText.of(WORDING, 40))));
    }

    /** An accepted vote, in which Ada's weight was cast in this way, if any. */
    private MeetingVote vote(String kind, @Nullable String way) throws IOException {
        UUID id = UUID.randomUUID();
        String result =
                SampleMails.RESULT
                        .replace("FOR_AGAINST", "PRESENT_WEIGHT")
                        .replace(
                                "\"eligible\":{", "\"eligible\":{\"present\":{\"voters\":\"33\"},");
        results.put(id, new ObjectMapper().readValue(result, ResultResponse.class));
        if (way != null) {
            ballots.add(new NamedBallot(id, ADA, way, BEN, START, "Against"));
        }
        return new MeetingVote(
                id,
                MeetingVote.VoteKind.valueOf(kind),
                "",
                START,
                null,
                List.of(),
                "SUCCEEDED",
                null,
                "",
                null,
                null,
                false,
                List.of());
    }

    private static MeetingItem item(String title, boolean inNotice, MeetingVote... votes) {
        return new MeetingItem(
                UUID.randomUUID(),
                text(title),
                null,
                null,
                inNotice,
                "",
                List.of(),
                List.of(votes),
                null,
                List.of(),
                List.of());
    }

    private static MeetingText text(String title) {
        return new MeetingText(title, "", List.of(), "");
    }
}
