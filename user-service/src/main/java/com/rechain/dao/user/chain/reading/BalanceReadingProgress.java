package com.rechain.dao.user.chain.reading;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.tally.chain.node.Block;
import java.math.BigInteger;
import java.util.UUID;

/**
 * The saved position from which any instance can resume reading a token's balances.
 *
 * @param scannedBlock the last block whose logs were scanned for holders
 * @param rescans how often the balances did not add up to the supply
 * @param lastHolderId the id of the last address whose balance is stored
 * @param holderCount the number of balances above 0 so far
 * @param sum the sum of those balances
 */
public record BalanceReadingProgress(
        Block block,
        long scannedBlock,
        int rescans,
        UUID lastHolderId,
        long holderCount,
        BigInteger sum) {

    /** After this many rescans, missing logs no longer explain a wrong sum. */
    public static final int MAX_RESCANS = 3;

    public static BalanceReadingProgress begin(Block block, long scannedBlock, int rescans) {
        return new BalanceReadingProgress(
                block, scannedBlock, rescans, Ids.BEFORE_ALL, 0, BigInteger.ZERO);
    }

    public BalanceReadingProgress afterPage(UUID until, int moreHolders, BigInteger newSum) {
        return new BalanceReadingProgress(
                block, scannedBlock, rescans, until, holderCount + moreHolders, newSum);
    }
}
