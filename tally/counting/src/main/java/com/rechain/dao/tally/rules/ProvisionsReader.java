package com.rechain.dao.tally.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.ObjectReader;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the optional parts of a vote's rules ({@link Provisions}) from JSON. */
final class ProvisionsReader {

    private static final long MINUTES_OF_A_YEAR = 366L * 24 * 60;
    private static final long MOST_OWNERS = 1_000;

    private final ObjectReader reader;

    ProvisionsReader(ObjectReader reader) {
        this.reader = reader;
    }

    Provisions read(Optional<ChangeOfVote> change, Optional<TieRule> ties, JsonNode json) {
        return new Provisions(
                part("veto", VetoRule::read),
                part("defaultOption", DefaultOption::read),
                tieSeed(ties),
                finalMinutes(change),
                Optional.ofNullable(part("ending", EndingRule::read)).orElse(EndingRule.FIXED),
                Optional.ofNullable(part("delegation", DelegationRule::read))
                        .orElse(DelegationRule.DIRECT),
                flag("survey"),
                flag("inviteesEligible"),
                reader.has("secret")
                        ? reader.coded("secret", SecretProtocol.class).orElse(null)
                        : null,
                flag("oneMemberOneVote"),
                leastBallots(),
                json.at("/method/secondRound").booleanValue(),
                json.path("ending").has("chair")
                        && reader.object("ending")
                                .flatMap(ending -> ending.flag("chair"))
                                .orElse(false),
                flag("paper"),
                json.path("delegation").has("mostOwners") ? mostOwners() : 0,
                part("token", TokenRuleReader::read));
    }

    private long mostOwners() {
        return reader.object("delegation")
                .flatMap(delegation -> delegation.whole("mostOwners", 1, MOST_OWNERS))
                .orElse(0L);
    }

    private long leastBallots() {
        if (!reader.has("leastBallots")) {
            return 1;
        }
        if (!reader.has("secret")) {
            reader.fault(
                    "leastBallots",
                    "least-without-secret",
                    "Only a secret vote has a least number of ballots. Use a quorum over TURNOUT, and leave this field out.");
        }
        return reader.whole("leastBallots", 1, SecretLimits.VOTERS).orElse(1L);
    }

    private boolean flag(String field) {
        return reader.has(field) && reader.flag(field).orElse(false);
    }

    private <T> @Nullable T part(String field, Function<ObjectReader, Optional<T>> read) {
        return reader.has(field) ? reader.object(field).flatMap(read).orElse(null) : null;
    }

    private @Nullable String tieSeed(Optional<TieRule> ties) {
        if (ties.equals(Optional.of(TieRule.SEEDED_DRAW))) {
            return Seeds.read("tieSeed", reader).orElse(null);
        }
        if (reader.has("tieSeed")) {
            reader.fault(
                    "tieSeed",
                    "seed-without-draw",
                    "A seed is used only with ties SEEDED_DRAW. Leave this field out.");
        }
        return null;
    }

    private long finalMinutes(Optional<ChangeOfVote> change) {
        if (change.equals(Optional.of(ChangeOfVote.UNTIL_LAST))) {
            return reader.whole("finalMinutes", 1, MINUTES_OF_A_YEAR).orElse(0L);
        }
        if (reader.has("finalMinutes")) {
            reader.fault(
                    "finalMinutes",
                    "minutes-without-limit",
                    "Final minutes are used only with changeOfVote UNTIL_LAST. Leave this field out.");
        }
        return 0;
    }
}
