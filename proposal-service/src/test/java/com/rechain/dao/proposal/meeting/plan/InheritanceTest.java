package com.rechain.dao.proposal.meeting.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.proposal.meeting.Motions;
import com.rechain.dao.proposal.proposal.PreparedProposal;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.action.ActionPlan;
import com.rechain.dao.proposal.proposal.content.FollowUpContent;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A repeat, a runoff and a copy inherit from the vote before them. A new field fails here until it
 * is inherited, or listed as one that each vote has for itself.
 */
class InheritanceTest {
    private static final Instant NOW = Instant.parse("2027-03-04T18:00:00Z");
    private static final UUID ADA = UUID.randomUUID();
    private static final String STATEMENTS = "Two years.\n\n## Ana\nHer photo\n\n## Bo\nHis photo";
    private static final List<String> NAMES = List.of("Ana", "Bo", "Chen");

    @Test
    void aWordingIsInheritedWholeButForTheCandidatesWhoAreOut() {
        Wording first =
                new Wording(
                        "The auditor",
                        STATEMENTS,
                        "approval",
                        NAMES,
                        List.of("money"),
                        "{}",
                        NOW,
                        NOW,
                        ActionPlan.NONE);

        Wording next = FollowUpContent.withChoices(List.of("Bo", "Chen"), first, true);

        assertThat(next)
                .hasNoNullFieldsOrProperties()
                .usingRecursiveComparison()
                .ignoringFields("body", "choices")
                .isEqualTo(first);
        assertThat(next.body()).isEqualTo("Two years.\n\n## Bo\nHis photo");
        assertThat(fields(Wording.class))
                .containsExactly(
                        "title",
                        "body",
                        "system",
                        "choices",
                        "labels",
                        "rules",
                        "startsAt",
                        "endsAt",
                        "plan");
    }

    @Test
    void everyFieldOfAProposalIsInheritedOrItsOwn() {
        List<String> inherited =
                words(
                        "spaceId authorId kind wording terms weightDecimals weightUnit withdrawn meeting");
        List<String> derived = words("rulesHash actionsHash words runoffOf runoffProposalId");
        List<String> own =
                words(
                        """
                        id number status createdAt updatedAt listedAt publishedAt publishedRevision signatures revision
                        version outcome electorateReadyAt startedAt cancellation concludedAt timelock lease executedAt
                        veto movedEnd\
                        """);

        assertThat(Stream.concat(fields(PreparedProposal.class), fields(Proposal.class)))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(inherited, derived, own).flatMap(List::stream).toList());
    }

    @Test
    void aCopyInheritsEverythingButTheDateAndTheHistory() {
        MeetingItem item =
                new MeetingItem(
                        UUID.randomUUID(),
                        Motions.text("The auditor", STATEMENTS, NAMES),
                        null,
                        Motions.frozen(Rules.defaultsFor(SystemName.APPROVAL)),
                        false,
                        "Ada spoke.",
                        List.of(),
                        List.of(),
                        "2a",
                        List.of(ADA),
                        List.of("Ana"));
        MeetingDetails details =
                new MeetingDetails(
                        "Spring",
                        MeetingForm.HYBRID,
                        NOW,
                        NOW.plusSeconds(60),
                        "Hall",
                        "Dial 1",
                        2,
                        true,
                        null,
                        "The board",
                        "Please come.");
        Meeting source =
                new Meeting(
                        UUID.randomUUID(),
                        ADA,
                        MeetingState.CANCELED,
                        details,
                        new MeetingOfficers(ADA, ADA, List.of()),
                        List.of(item),
                        List.of(),
                        "Notes",
                        "Snow",
                        NOW,
                        2,
                        "shares",
                        9,
                        9,
                        null);

        Meeting copy = new MeetingCopier(source, NOW).draft(new CopyRequest(null, null));

        assertThat(copy)
                .usingRecursiveComparison()
                .ignoringFields(
                        "id",
                        "state",
                        "details.startsAt",
                        "details.endsAt",
                        "notes",
                        "cancelReason",
                        "noticedEndsAt",
                        "version",
                        "textVersion",
                        "origin")
                .ignoringFields(
                        "items.id",
                        "items.text",
                        "items.voting",
                        "items.inNotice",
                        "items.note",
                        "items.withdrawn")
                .isEqualTo(source);
        assertThat(copy.details().startsAt()).isEqualTo("2027-04-01T18:00:00Z");
        assertThat(copy.origin().proxies()).isTrue();
        assertThat(copy.items().getFirst().text())
                .isEqualTo(
                        Motions.text(
                                "The auditor",
                                "Two years.\n\n## Bo\nHis photo",
                                List.of("Bo", "Chen")));
        assertThat(fields(MeetingItem.class))
                .containsExactly(
                        "id",
                        "text",
                        "original",
                        "voting",
                        "inNotice",
                        "note",
                        "amendments",
                        "votes",
                        "number",
                        "excluded",
                        "withdrawn");
    }

    @ParameterizedTest
    @CsvSource({"-5, 0, 60", "5, 5, 60", "100, 100, 160"})
    void aCopyOfAPostalVoteStartsAsSoonAsItCan(int copied, int start, int end) {
        MeetingDetails postal =
                new MeetingDetails(
                        "Spring",
                        MeetingForm.POSTAL,
                        NOW,
                        NOW.plusSeconds(60),
                        null,
                        null,
                        null,
                        false,
                        null,
                        null,
                        null);

        assertThat(MeetingCopier.rescheduled(postal, NOW.plusSeconds(copied)))
                .isEqualTo(postal.during(NOW.plusSeconds(start), NOW.plusSeconds(end)));
    }

    private static List<String> words(String text) {
        return List.of(text.split("\\s+"));
    }

    private static Stream<String> fields(Class<?> type) {
        return Stream.of(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .map(Field::getName)
                .filter(name -> !name.startsWith("$"));
    }
}
