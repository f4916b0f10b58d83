package com.rechain.dao.voting.box.paper;

import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A sheet without its rows.
 *
 * @param version counts the edits
 * @param enteredBy the officer who has last edited it or handed it over
 */
public record Sheet(
        int version,
        boolean waived,
        boolean handedOver,
        boolean hands,
        @Nullable Urn urn,
        @Nullable UUID enteredBy) {

    /** How long an ended vote waits for its sheet. */
    public static final Duration LONGEST_WAIT = Duration.ofDays(14);

    public static final int MAX_ROWS = 5_000;

    static final Sheet UNTOUCHED = new Sheet(0, false, false, false, null, null);

    /** A voter on a sheet, with a canonical choice unless the sheet is an urn. */
    public record Line(UUID voterId, @Nullable String choice) {}

    /** An edit voids a hand-over and a waiver. */
    public Sheet editedBy(UUID officer, boolean byHands, @Nullable Urn totals) {
        return new Sheet(version + 1, false, false, byHands, totals, officer);
    }

    public Sheet handedOverBy(UUID officer) {
        return new Sheet(version, false, true, hands, urn, officer);
    }

    /**
     * When a vote without a confirmed sheet is canceled. A vote that is entered afterwards has
     * ended before it was published.
     */
    public static Instant dueAt(Box box, BoxStatus status) {
        return Collections.max(List.of(status.endsAt(), box.publishedAt())).plus(LONGEST_WAIT);
    }
}
