/**
 * Reads the holders of ERC-20 tokens from the {@link com.rechain.dao.user.chain.Chains} that the
 * operator has configured.
 *
 * <p>A space's founder enters a contract address, and {@link com.rechain.dao.user.chain.tracking}
 * stores it as a {@link com.rechain.dao.user.chain.token token}. In the background, a {@link
 * com.rechain.dao.user.chain.reading reading} copies all its balances at one final block: once a
 * day, and for each vote. A {@link com.rechain.dao.user.chain.listing listing} turns these balances
 * into weights by the rule of a space.
 */
@NullMarked
package com.rechain.dao.user.chain;

import org.jspecify.annotations.NullMarked;
