package com.rechain.dao.tally.chain.node;

import java.time.Instant;

/**
 * A block of a chain.
 *
 * @param hash {@code 0x} and 64 digits in lower case
 */
public record Block(long number, String hash, Instant time) {}
