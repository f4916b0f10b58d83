/**
 * The further checks of a vote of token holders. {@code TokenVote} runs those that need only the
 * archive: {@code TokenHoldersCheck} for ids, weights and flows, and {@code SignatureCheck} for the
 * signatures of keys. {@code ChainCheck} then asks the auditor's node for the block and the
 * signatures of contracts, and {@code BalanceCheck} for balances, delegates and missing holders.
 *
 * <p>Only an answer of the node can be a discrepancy. A failure ends the run without a verdict.
 */
@NullMarked
package com.rechain.dao.tally.verify.token;

import org.jspecify.annotations.NullMarked;
