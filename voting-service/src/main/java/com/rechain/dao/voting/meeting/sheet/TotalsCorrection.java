package com.rechain.dao.voting.meeting.sheet;

import com.rechain.dao.voting.box.paper.SheetTotals;
import com.rechain.dao.voting.box.paper.UrnTotals;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The totals of anonymous paper ballots as they were before another officer changed them. */
public record TotalsCorrection(UrnTotals urn, UUID enteredBy, UUID changedBy) {

    /**
     * The earlier totals, or null. Comparing two totals can reveal a choice, so they are shown only
     * until the sheet is confirmed.
     */
    static @Nullable TotalsCorrection of(TellerSheetFacts facts) {
        SheetTotals totals = facts.sheet().totals();
        UrnTotals former = UrnTotals.of(totals.former());
        if (former == null
                || Objects.equals(totals.former(), totals.urn())
                || facts.tooFewOnline()
                || TellerSheetRefusals.isFinal(facts.status())) {
            return null;
        }
        return new TotalsCorrection(
                former,
                Objects.requireNonNull(totals.formerBy()),
                Objects.requireNonNull(totals.by()));
    }
}
