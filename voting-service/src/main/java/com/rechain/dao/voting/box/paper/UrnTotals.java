package com.rechain.dao.voting.box.paper;

import com.rechain.dao.tally.meeting.Urn;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.math.BigInteger;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The hand-counted totals of anonymous ballots in the API, in the smallest unit of weight. */
public record UrnTotals(
        @Schema(description = "One for each option") @NotNull
                List<@NotNull @Pattern(regexp = DIGITS, message = EXPECTED) String> totals,
        @Schema(description = "Blank and spoiled slips", examples = "0")
                @NotNull
                @Pattern(regexp = DIGITS, message = EXPECTED)
                String blank) {

    private static final String DIGITS = "^[0-9]{1,60}$";
    private static final String EXPECTED = "Send a whole number from 0 as a string.";

    public static @Nullable UrnTotals of(@Nullable Urn urn) {
        return urn == null
                ? null
                : new UrnTotals(
                        urn.totals().stream().map(BigInteger::toString).toList(),
                        urn.blank().toString());
    }

    public Urn toUrn() {
        return new Urn(totals.stream().map(BigInteger::new).toList(), new BigInteger(blank));
    }
}
