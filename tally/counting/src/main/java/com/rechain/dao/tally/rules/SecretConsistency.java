package com.rechain.dao.tally.rules;

import com.rechain.dao.tally.json.ObjectReader;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Checks that the rules of a secret vote need to know only totals, and only after the close. */
final class SecretConsistency {
    private static final Set<SystemName> DECIDED_BY_TOTALS =
            EnumSet.of(
                    SystemName.BASIC,
                    SystemName.OPTIMISTIC,
                    SystemName.SINGLE_CHOICE,
                    SystemName.APPROVAL,
                    SystemName.BUDGET,
                    SystemName.SCORE);
    private static final Set<QuorumBase> TURNOUT_BASES =
            EnumSet.of(QuorumBase.CAST, QuorumBase.TURNOUT, QuorumBase.PRESENT_OR_REPRESENTED);

    private final ObjectReader reader;

    SecretConsistency(ObjectReader reader) {
        this.reader = reader;
    }

    void check(
            Optional<SystemName> system,
            Optional<QuorumRule> quorum,
            Optional<Visibility> visibility,
            EndingRule ending) {
        system.filter(name -> !DECIDED_BY_TOTALS.contains(name)).ifPresent(this::refuse);
        if (visibility.equals(Optional.of(Visibility.PUBLIC_LIVE))) {
            reader.fault(
                    "visibility",
                    "secret-is-hidden",
                    "A secret vote has no live tally. Use HIDDEN_UNTIL_CLOSE.");
        }
        if (ending.mayEndEarly()) {
            reader.fault(
                    "ending",
                    "early-end-of-secret",
                    "A secret vote cannot end early, because its totals are known only after the close. Leave out early and superQuorum.");
        }
        if (ending.extensionSeconds() > 0
                && quorum.filter(rule -> !TURNOUT_BASES.contains(rule.base())).isPresent()) {
            reader.fault(
                    "ending.extensionSeconds",
                    "extension-of-secret",
                    "A secret vote can be extended only by its turnout. Use the quorum base CAST, TURNOUT or PRESENT_OR_REPRESENTED.");
        }
    }

    private void refuse(SystemName system) {
        reader.fault(
                "secret",
                "secret-of-system",
                "A secret vote decrypts only totals, and %s needs each ballot by itself. Use basic, optimistic, single-choice, approval, budget or score."
                        .formatted(system.code()));
    }
}
