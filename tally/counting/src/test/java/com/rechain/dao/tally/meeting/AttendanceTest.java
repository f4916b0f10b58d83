package com.rechain.dao.tally.meeting;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.outcome.Present;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The number of those present or represented, from the journal. */
class AttendanceTest {

    private static final UUID ADA = new UUID(1, 1);
    private static final UUID BEN = new UUID(2, 1);
    private static final UUID LAWYER = new UUID(3, 1);
    private static final UUID GUEST = new UUID(4, 1);
    private static final Map<UUID, BigInteger> OWN =
            Map.of(ADA, BigInteger.TEN, BEN, BigInteger.ONE, LAWYER, BigInteger.ZERO);

    @Test
    void aGiverCountsOnceAndOnlyIfOneOfBothIsThere() {
        assertPresent(0, 0, ADA);
        assertPresent(2, 11, ADA, ADA);
        assertPresent(2, 11, ADA, ADA, BEN);
        assertPresent(1, 1, ADA, BEN);
    }

    @Test
    void guestsAndOutsideHoldersAreNoMembers() {
        assertPresent(1, 1, LAWYER, LAWYER, GUEST);
        assertPresent(0, 0, GUEST, GUEST);
    }

    @Test
    void aVoteHasItsLatecomersAndLeavers() {
        Journal journal =
                new Journal(List.of(line("IN", ADA, 1), line("OUT", ADA, 5), line("IN", BEN, 7)));

        assertThat(journal.inDuring(at(4), at(7))).containsOnly(ADA, BEN);
        assertThat(journal.inDuring(at(5), at(6))).isEmpty();
    }

    @Test
    void checkingInEndsAProxyWhicheverIsEnteredFirst() {
        Journal journal =
                new Journal(
                        List.of(
                                line("IN", BEN, 5),
                                line("OUT", BEN, 6),
                                new JournalLine(
                                        JournalLine.Kind.PROXY,
                                        BEN,
                                        ADA,
                                        at(9),
                                        at(2),
                                        ADA,
                                        LAWYER)));

        assertThat(journal.proxiesAt(at(4))).isEqualTo(Map.of(BEN, ADA));
        assertThat(journal.proxiesAt(at(9))).isEmpty();
        assertThat(journal.first(2).proxiesAt(at(4))).isEmpty();
    }

    private static void assertPresent(long voters, long weight, UUID holderOfBen, UUID... there) {
        assertThat(Attendance.of(OWN, Map.of(BEN, holderOfBen), Set.of(there)).present())
                .isEqualTo(new Present(voters, BigInteger.valueOf(weight)));
    }

    private static JournalLine line(String kind, UUID memberId, int second) {
        return new JournalLine(
                JournalLine.Kind.valueOf(kind), memberId, null, at(second), null, ADA, null);
    }

    private static Instant at(int second) {
        return Instant.ofEpochSecond(second);
    }
}
