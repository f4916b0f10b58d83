package com.rechain.dao.user.spaces.governance.settings.content;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.user.chain.listing.Listing;
import com.rechain.dao.user.chain.listing.Listings;
import com.rechain.dao.user.chain.token.TokenRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The parts of {@link SettingsCheck} that depend on a token and its newest reading. */
@ApplicationScoped
public class TokenSettingsCheck {

    private final Listings listings;
    private final Primary primary;

    TokenSettingsCheck(Listings listings, Primary primary) {
        this.listings = listings;
        this.primary = primary;
    }

    /**
     * The reason why {@code wanted} cannot replace {@code present}; empty if it can. Either is null
     * without a token.
     */
    public Optional<Problem> refuse(
            @Nullable TokenSettings present, @Nullable TokenSettings wanted) {
        if (Objects.equals(present, wanted)) {
            return Optional.empty();
        }
        if (present == null || wanted == null) {
            return Optional.of(
                    PlatformProblem.malformed(
                            new FieldError(
                                    "settings.token",
                                    "fixed",
                                    "A space gets its token when it is founded, and keeps it.")));
        }
        return wanted.faultAfter(present)
                .map(PlatformProblem::malformed)
                .or(() ->
                        primary.call(c -> TokenRows.find(c, present.rule()))
                                .flatMap(token ->
                                        wanted.delegation()
                                                .refusal(token, "settings.token.delegation")));
    }

    /**
     * The reason why no vote could be held with these settings; empty if one could, or if admins
     * can still correct them.
     */
    Optional<String> lockout(TokenRule rule, boolean onlyByProposal) {
        Listing listing = listings.current(rule).orElse(null);
        if (listing == null) {
            return onlyByProposal
                    ? Optional.of("Wait until the holders of the token are found.")
                    : Optional.empty();
        }
        if (onlyByProposal && listings.isTooLong(listing)) {
            return Optional.of("More than a million holders would vote. Raise the minimum.");
        }
        return listings.totals(listing).holders() == 0
                ? Optional.of("No holder would have a vote.")
                : Optional.empty();
    }

    /** Whether a holder or a delegate has this weight. Each of them can become a member. */
    boolean hasHolderOf(TokenRule rule, BigInteger weight) {
        return listings.current(rule)
                        .map(this::mostWeight)
                        .orElse(BigInteger.ZERO)
                        .compareTo(weight)
                >= 0;
    }

    private BigInteger mostWeight(Listing listing) {
        return listings.ranking(listing).stream()
                .limit(1)
                .map(first -> first.received().add(listings.weight(listing, first.userId())))
                .reduce(listings.totals(listing).most(), BigInteger::max);
    }
}
