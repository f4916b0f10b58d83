package com.rechain.dao.perf.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class JournalLineTest {
    private final UUID ada = UUID.randomUUID();
    private final UUID ben = UUID.randomUUID();
    private final JournalLine checkIn = new JournalLine("IN", ada);
    private final JournalLine proxy = new JournalLine("PROXY", ben);

    @Test
    void aJournalWithEachAcknowledgedLineOnceAgrees() {
        assertThat(JournalLine.mismatches(List.of(checkIn, proxy), List.of(proxy, checkIn)))
                .isEmpty();
    }

    @Test
    void doubledLostAndUnacknowledgedLinesAreNamed() {
        List<JournalLine> stored = List.of(checkIn, checkIn, new JournalLine("IN", ben));

        assertThat(JournalLine.mismatches(List.of(checkIn, proxy), stored))
                .containsExactly(
                        "IN of member " + ada + " was acknowledged but is in the journal 2 times",
                        "PROXY of member "
                                + ben
                                + " was acknowledged but is in the journal 0 times",
                        "IN of member " + ben + " is in the journal but was not acknowledged");
    }
}
