package com.rechain.dao.tally.chain.token;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.Keccak;
import com.rechain.dao.tally.chain.MalformedDataException;
import com.rechain.dao.tally.chain.ReturnValues;
import com.rechain.dao.tally.chain.node.Logs;
import com.rechain.dao.tally.chain.node.Logs.Log;
import com.rechain.dao.tally.chain.node.NodeException;
import com.rechain.dao.tally.chain.node.Nodes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the addresses in an ERC-20 token's transfers, one range of blocks at a time. Providers
 * limit ranges and responses, and their errors differ. So the range is halved on any refusal or
 * timeout, and grows again after a success. Not thread-safe.
 */
public final class HolderScanner {

    private static final String TRANSFER = Hex.of(Keccak.of("Transfer(address,address,uint256)"));
    private static final long FIRST_RANGE = 2_000;
    private static final long WIDEST_RANGE = 1_000_000;

    /** The range stops growing at half the usual limit of providers. */
    private static final int ENOUGH_LOGS = 5_000;

    /**
     * The progress of one call of {@link #next}.
     *
     * @param lastBlock the scan goes on after this block
     * @param addresses senders and recipients, without the zero address
     */
    public record Step(long lastBlock, Set<Address> addresses) {}

    private final Nodes nodes;
    private final Address contract;
    private final long maxRangeBlocks;
    private final boolean expectsTruncation;
    private long range;
    private boolean hasMetLimit;
    private int longestAnswer = 1;

    public HolderScanner(Nodes nodes, Address contract) {
        this(nodes, contract, WIDEST_RANGE);
    }

    public HolderScanner(Nodes nodes, Address contract, long maxRangeBlocks) {
        this(nodes, contract, maxRangeBlocks, false);
    }

    private HolderScanner(
            Nodes nodes, Address contract, long maxRangeBlocks, boolean expectsTruncation) {
        this.nodes = nodes;
        this.contract = contract;
        this.maxRangeBlocks = maxRangeBlocks;
        this.expectsTruncation = expectsTruncation;
        range = Math.min(FIRST_RANGE, maxRangeBlocks);
    }

    /**
     * Creates a slower scanner, for a rescan after the balances did not add up to the supply. A
     * node that silently truncates responses always does so at the same length, so this scanner
     * splits the range whenever a response is as long as the longest so far.
     *
     * @param attempt from 1 to 3; each attempt divides the maximum range by ten
     */
    public static HolderScanner again(Nodes nodes, Address contract, int attempt) {
        return new HolderScanner(
                nodes, contract, WIDEST_RANGE / Math.powExact(10, Math.clamp(attempt, 1, 3)), true);
    }

    /** Scans at least the block {@code from}, and at most up to the block {@code to}. */
    public Step next(long from, long to) {
        if (from > to) {
            throw new IllegalArgumentException("no blocks from %d to %d".formatted(from, to));
        }
        while (true) {
            long last = Math.min(to, from + range - 1);
            List<Log> logs;
            try {
                logs = Logs.of(nodes, contract, List.of(TRANSFER), from, last);
            } catch (NodeException e) {
                if (e.isRefusal() || e.failure() == NodeException.Failure.BUSY) {
                    halve(from, last);
                }
                if (!e.isRefusal()) {
                    throw e;
                }
                if (from == last) {
                    return step(from, wholeBlock(from).orElseThrow(() -> e));
                }
                continue;
            }
            if (!expectsTruncation || logs.size() < longestAnswer) {
                grow(logs.size());
                return step(completeUntil(logs, from, last), logs);
            }
            longestAnswer = logs.size();
            if (from == last) {
                return step(from, wholeBlock(from).orElse(logs));
            }
            halve(from, last);
        }
    }

    /** The last block with complete logs: the response may be truncated within its final block. */
    private static long completeUntil(List<Log> logs, long from, long last) {
        return Math.max(from, logs.stream().mapToLong(log -> log.block() - 1).max().orElse(last));
    }

    private Optional<List<Log>> wholeBlock(long block) {
        try {
            return Optional.of(Logs.fromReceipts(nodes, contract, block));
        } catch (NodeException e) {
            if (!e.isRefusal()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private void halve(long from, long last) {
        range = Math.max(1, (last - from + 1) / 2);
        hasMetLimit = true;
    }

    /** Grows slowly once a limit is known, so that few calls fail. */
    private void grow(int logs) {
        if (logs < ENOUGH_LOGS) {
            range = Math.min(maxRangeBlocks, range + (hasMetLimit ? range / 8 + 1 : range));
        }
    }

    private Step step(long lastBlock, List<Log> logs) {
        Set<Address> addresses = new HashSet<>();
        for (Log log : logs) {
            if (!log.topics().isEmpty() && log.topics().getFirst().equals(TRANSFER)) {
                addresses.addAll(senderAndRecipient(log));
            }
        }
        addresses.remove(Address.ZERO);
        return new Step(lastBlock, addresses);
    }

    /** Returns sender and recipient. A fourth topic (amount or NFT id) is ignored. */
    private List<Address> senderAndRecipient(Log transfer) {
        List<String> topics = transfer.topics();
        try {
            if (topics.size() < 3 || topics.size() > 4) {
                throw new MalformedDataException(
                        "it has %d topics instead of 3".formatted(topics.size()));
            }
            return topics.subList(1, 3).stream()
                    .map(Hex::bytes)
                    .map(ReturnValues::address)
                    .toList();
        } catch (MalformedDataException e) {
            throw new TokenException(
                    "The token %s has a Transfer log in block %d that cannot be read: %s."
                            .formatted(contract, transfer.block(), e.getMessage()));
        }
    }
}
