package com.rechain.dao.tally.chain.token;

import com.rechain.dao.tally.chain.Address;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * The balance of an address at one block, in the token's smallest unit.
 *
 * @param delegate null if the token names none, or was not asked
 */
public record Holding(Address address, BigInteger balance, @Nullable Address delegate) {}
