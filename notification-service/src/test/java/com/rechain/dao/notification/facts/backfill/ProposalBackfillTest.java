package com.rechain.dao.notification.facts.backfill;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.facts.copy.BackfilledProposal;
import com.rechain.dao.notification.facts.copy.VotePhase;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi.VoteResponse;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what is taken over of proposals that are older than the service. */
class ProposalBackfillTest {
    private static final Instant INSTALLED = Instant.parse("2026-05-10T12:00:00Z");

    // Changes since the installation arrive as events, so they do not count yet.
    @ParameterizedTest
    @CsvSource({
        ", , , PUBLISHED",
        "2026-05-01T00:00:00Z, , , OPEN",
        "2026-05-10T13:00:00Z, , , OPEN",
        "2026-05-01T00:00:00Z, 2026-05-10T11:59:59Z, , OVER",
        "2026-05-01T00:00:00Z, 2026-05-10T12:00:01Z, , OPEN",
        "2026-05-01T00:00:00Z, , 2026-05-09T00:00:00Z, OVER",
        "2026-05-01T00:00:00Z, , 2026-05-10T12:00:01Z, OPEN",
        ", , 2026-05-09T00:00:00Z, OVER"
    })
    void thePhaseIsThatOfTheInstallation(
            Instant startedAt, Instant concludedAt, Instant canceledAt, VotePhase phase) {
        BackfilledProposal earlier =
                earlier(startedAt, Instant.parse("2026-06-01T00:00:00Z"), concludedAt, canceledAt);

        assertThat(earlier.proposal().phase()).isEqualTo(phase);
    }

    // The reminder is due a day before the end, or when a third of a shorter vote is left.
    @ParameterizedTest
    @CsvSource({
        "2026-05-01T00:00:00Z, 2026-05-12T00:00:00Z, 2026-05-11T00:00:00Z",
        "2026-05-01T00:00:00Z, 2026-05-11T12:00:00Z, 2026-05-10T12:00:00Z",
        "2026-05-01T00:00:00Z, 2026-05-11T11:59:59Z,",
        "2026-05-10T11:00:00Z, 2026-05-11T11:00:00Z, 2026-05-11T03:00:00Z",
        ", 2026-05-20T00:00:00Z,"
    })
    void onlyRemindersThatWereNotDueYetArePlanned(
            Instant startedAt, Instant endsAt, Instant remindAt) {
        assertThat(earlier(startedAt, endsAt, null, null).remindAt()).isEqualTo(remindAt);
    }

    @Test
    void aDecidedVoteNeedsNoReminder() {
        assertThat(
                        earlier(
                                        Instant.parse("2026-05-01T00:00:00Z"),
                                        Instant.parse("2026-05-20T00:00:00Z"),
                                        Instant.parse("2026-05-02T00:00:00Z"),
                                        null)
                                .remindAt())
                .isNull();
    }

    private static BackfilledProposal earlier(
            Instant startedAt, Instant endsAt, Instant concludedAt, Instant canceledAt) {
        return ProposalBackfill.toEarlierProposal(
                new VoteResponse(
                        new UUID(1, 1),
                        new UUID(1, 2),
                        new UUID(1, 3),
                        7,
                        "Fund the harbour library",
                        startedAt,
                        endsAt,
                        concludedAt,
                        canceledAt,
                        null),
                INSTALLED);
    }
}
