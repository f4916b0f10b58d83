package com.rechain.dao.tally.chain.token;

import com.rechain.dao.tally.chain.Address;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * The ERC-20 balance of a wallet address at one block, in the token's smallest unit.
 *
 * @param delegate null if the holder has no delegate, or delegates were not requested
 */
public record Holding(Address address, BigInteger balance, @Nullable Address delegate) {}
