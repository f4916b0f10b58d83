package com.rechain.dao.tally.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.ObjectReader;
import java.math.BigInteger;
import java.util.Optional;

/** An exact share between 0 and 1. It is never rounded: comparisons multiply both sides instead. */
public record Fraction(BigInteger numerator, BigInteger denominator) {

    public Fraction {
        if (denominator.signum() <= 0
                || numerator.signum() < 0
                || numerator.compareTo(denominator) > 0) {
            throw new IllegalArgumentException(
                    "not a share between 0 and 1: %s/%s".formatted(numerator, denominator));
        }
    }

    public static Fraction of(long numerator, long denominator) {
        return new Fraction(BigInteger.valueOf(numerator), BigInteger.valueOf(denominator));
    }

    static Optional<Fraction> read(ObjectReader reader) {
        Optional<BigInteger> numerator = reader.decimal("numerator");
        Optional<BigInteger> denominator = reader.decimal("denominator");
        if (numerator.isEmpty() || denominator.isEmpty()) {
            return Optional.empty();
        }
        if (denominator.get().signum() == 0) {
            reader.fault("denominator", "positive", "A denominator above zero is expected.");
            return Optional.empty();
        }
        if (numerator.get().compareTo(denominator.get()) > 0) {
            reader.fault(
                    "numerator",
                    "at-most-one",
                    "A share is at most one, so the numerator must not exceed the denominator.");
            return Optional.empty();
        }
        return Optional.of(new Fraction(numerator.get(), denominator.get()));
    }

    void write(ObjectNode target) {
        target.put("numerator", numerator.toString()).put("denominator", denominator.toString());
    }
}
