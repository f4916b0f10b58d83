package com.rechain.dao.tally.json;

import java.util.List;

/** The result of parsing an input: the value, or every rule that it breaks. */
public sealed interface Parsed<T> {

    /** The input is valid. */
    record Accepted<T>(T value) implements Parsed<T> {}

    /** The input breaks at least one rule. */
    record Refused<T>(List<Fault> faults) implements Parsed<T> {
        public Refused {
            faults = List.copyOf(faults);
        }
    }

    static <T> Parsed<T> refused(String place, String rule, String message) {
        return new Refused<>(List.of(new Fault(place, rule, message)));
    }

    /** The value, for input that is known to be valid, such as output of this library. */
    default T orElseThrow() {
        return switch (this) {
            case Accepted<T>(T value) -> value;
            case Refused<T>(List<Fault> faults) ->
                    throw new IllegalArgumentException(faults.toString());
        };
    }
}
