/**
 * A chain on this machine, for {@code ./dao up --chain}, the bench and tests. {@link
 * com.rechain.dao.devstack.chain.Anvil} runs it, {@link com.rechain.dao.devstack.chain.LocalChain}
 * controls it, and {@link com.rechain.dao.devstack.chain.Signer} stands for a wallet. Addresses and
 * bytes are lower-case hex with {@code 0x}.
 *
 * <p>This package does not use {@code tally}, so that tests compare two implementations.
 */
@NullMarked
package com.rechain.dao.devstack.chain;

import org.jspecify.annotations.NullMarked;
