package com.rechain.dao.tally.json;

/**
 * A validation error: the rule that an input breaks, and where.
 *
 * @param place the path of the field, such as {@code quorum.amount}; empty for the whole document
 * @param rule the stable name of the rule, in kebab case
 * @param message one sentence for people
 */
public record Fault(String place, String rule, String message) {}
