package com.rechain.dao.tally.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;

/** The threshold of a quorum, a majority or a veto: a fixed amount or an exact share. */
public final class Requirement {
    private final ObjectNode json = JsonNodeFactory.instance.objectNode();

    private Requirement(String comparison, BigInteger amount) {
        json.put("comparison", comparison).put("amount", amount.toString());
    }

    private Requirement(String comparison, long numerator, long denominator) {
        json.put("comparison", comparison)
                .put("numerator", Long.toString(numerator))
                .put("denominator", Long.toString(denominator));
    }

    public static Requirement atLeast(BigInteger amount) {
        return new Requirement("GE", amount);
    }

    public static Requirement atLeast(long numerator, long denominator) {
        return new Requirement("GE", numerator, denominator);
    }

    public static Requirement moreThan(BigInteger amount) {
        return new Requirement("GT", amount);
    }

    public static Requirement moreThan(long numerator, long denominator) {
        return new Requirement("GT", numerator, denominator);
    }

    ObjectNode toJson() {
        return json.deepCopy();
    }
}
