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
 * The state of a sheet, the tellers' record of a vote's paper ballots, without its rows.
 *
 * @param version counts the edits
 * @param waivedBy the officer who decided, or proposed, to count without paper
 * @param handedOver whether the sheet is ready for a second officer to confirm
 * @param enteredBy the officer who last edited the sheet or handed it over
 * @param isCorrected whether a row was ever changed or removed
 */
public record Sheet(
        int version,
        boolean waived,
        @Nullable UUID waivedBy,
        boolean handedOver,
        boolean isShowOfHands,
        SheetTotals totals,
        @Nullable UUID enteredBy,
        boolean isCorrected) {

    /** How long an ended vote waits for its sheet. */
    public static final Duration LONGEST_WAIT = Duration.ofDays(14);

    public static final int MAX_ROWS = 5_000;

    static final Sheet UNTOUCHED =
            new Sheet(0, false, null, false, false, SheetTotals.NONE, null, false);

    /**
     * A voter on a sheet, with a canonical choice unless the sheet has only totals (an urn).
     *
     * @param enteredBy null until it is stored, and in the rows of earlier versions
     */
    public record Line(UUID voterId, @Nullable String choice, @Nullable UUID enteredBy) {
        public Line(UUID voterId, @Nullable String choice) {
            this(voterId, choice, null);
        }
    }

    /** A row as it was before an officer changed or removed it. */
    public record Correction(
            UUID voterId, @Nullable String choice, UUID enteredBy, UUID changedBy) {}

    public @Nullable Urn urn() {
        return totals.urn();
    }

    /** An edit voids a hand-over and a waiver. */
    public Sheet editedBy(UUID officer, boolean byHands, @Nullable Urn urn, boolean corrects) {
        return new Sheet(
                version + 1,
                false,
                null,
                false,
                byHands,
                totals.changedTo(urn, officer),
                officer,
                isCorrected || corrects);
    }

    public Sheet handedOverBy(UUID officer) {
        return new Sheet(version, false, null, true, isShowOfHands, totals, officer, isCorrected);
    }

    /**
     * A waived copy. Drops the totals: compared with a repeated vote, they could reveal choices.
     */
    public Sheet waivedBy(UUID officer) {
        return new Sheet(
                version,
                true,
                officer,
                handedOver,
                isShowOfHands,
                SheetTotals.NONE,
                enteredBy,
                isCorrected);
    }

    /**
     * The deadline for confirming the sheet, after which the vote is canceled. It counts from
     * publication if the vote was entered after it had ended.
     */
    public static Instant dueAt(Box box, BoxStatus status) {
        return Collections.max(List.of(status.endsAt(), box.publishedAt())).plus(LONGEST_WAIT);
    }
}
