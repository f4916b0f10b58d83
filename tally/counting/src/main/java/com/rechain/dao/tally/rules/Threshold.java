package com.rechain.dao.tally.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.ObjectReader;
import java.math.BigInteger;
import java.util.Optional;

/**
 * A limit in the rules, such as that of a quorum: a fixed number, or a share of everything that is
 * eligible.
 */
public sealed interface Threshold {

    /** A fixed number. */
    record Amount(BigInteger amount) implements Threshold {
        public Amount {
            if (amount.signum() < 0) {
                throw new IllegalArgumentException("a threshold must not be negative: " + amount);
            }
        }
    }

    /** A share of everything that is eligible. */
    record OfEligible(Fraction fraction) implements Threshold {}

    static Optional<Threshold> read(ObjectReader reader) {
        if (reader.has("amount") && (reader.has("numerator") || reader.has("denominator"))) {
            reader.fault(
                    "amount",
                    "amount-or-fraction",
                    "Give either an amount or a numerator and denominator, not both.");
            return Optional.empty();
        }
        if (reader.has("amount")) {
            return reader.decimal("amount").map(Amount::new);
        }
        return Fraction.read(reader).map(OfEligible::new);
    }

    default void write(ObjectNode target) {
        switch (this) {
            case Amount(BigInteger amount) -> target.put("amount", amount.toString());
            case OfEligible(Fraction fraction) -> fraction.write(target);
        }
    }
}
