/**
 * Reads an ERC-20 token. {@code HolderScanner} learns addresses from the logs of transfers, and
 * {@code Erc20} asks for their balances at one block. Nodes can lose logs, so a list of holders is
 * complete only if its balances, with that of the zero address, add up to the total supply.
 */
@NullMarked
package com.rechain.dao.tally.chain.token;

import org.jspecify.annotations.NullMarked;
