package com.rechain.dao.voting.box.paper;

import com.rechain.dao.tally.meeting.Urn;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The totals of anonymous paper ballots, and the previous totals if another officer entered them.
 *
 * @param urn the totals; null if the tellers entered a choice for each voter instead
 * @param by the officer who last changed the totals
 */
public record SheetTotals(
        @Nullable Urn urn, @Nullable UUID by, @Nullable Urn former, @Nullable UUID formerBy) {

    static final SheetTotals NONE = new SheetTotals(null, null, null, null);

    SheetTotals changedTo(@Nullable Urn next, UUID officer) {
        if (Objects.equals(next, urn)) {
            return this;
        }
        return urn == null || officer.equals(by)
                ? new SheetTotals(next, officer, former, formerBy)
                : new SheetTotals(next, officer, urn, by);
    }
}
