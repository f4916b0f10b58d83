/**
 * Token votes, in which wallets vote with their balances. {@code electorate} freezes the balances,
 * {@code ballot} checks signatures, and {@code holder} explains the weight of one wallet.
 */
@NullMarked
package com.rechain.dao.voting.token;

import org.jspecify.annotations.NullMarked;
