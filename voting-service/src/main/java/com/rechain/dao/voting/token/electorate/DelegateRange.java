package com.rechain.dao.voting.token.electorate;

import com.rechain.dao.platform.domain.token.TokenReadingsApi.Holder;
import com.rechain.dao.platform.domain.token.TokenReadingsApi.HolderPage;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.voting.box.electorate.freeze.source.ReceivedFlows;
import com.rechain.dao.voting.box.electorate.store.Voter;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Sums the weight delegated to the delegates in one range of ids, for a token vote's electorate.
 * The range begins after an id, and ends where it would have more delegates than may be kept in
 * memory. A flow is one token holder's delegated weight.
 */
final class DelegateRange {
    /** The order of an electorate. {@link UUID#compareTo} differs: it compares signed numbers. */
    static final Comparator<UUID> BY_BYTES =
            Comparator.comparing(UUID::getMostSignificantBits, Long::compareUnsigned)
                    .thenComparing(UUID::getLeastSignificantBits, Long::compareUnsigned);

    private final NavigableMap<UUID, Delegate> delegates = new TreeMap<>(BY_BYTES);
    private final UUID after;
    private final int maxDelegates;
    private UUID last = Ids.AFTER_ALL;

    private static final class Delegate {
        final ReceivedFlows received = new ReceivedFlows();
        final String address;
        int nextFlow;

        Delegate(String address) {
            this.address = address;
        }
    }

    DelegateRange(UUID after, int maxDelegates) {
        this.after = after;
        this.maxDelegates = maxDelegates;
    }

    /** The last id of the range. It is final once all flows of the vote were added. */
    UUID last() {
        return last;
    }

    boolean contains(UUID id) {
        return BY_BYTES.compare(id, after) > 0 && BY_BYTES.compare(id, last) <= 0;
    }

    /** Adds a flow if its delegate is in the range. Flows must come sorted by owner. */
    void add(Flow flow, String delegateAddress) {
        if (!contains(flow.targetId())) {
            return;
        }
        delegates
                .computeIfAbsent(flow.targetId(), _ -> new Delegate(delegateAddress))
                .received
                .add(flow);
        if (delegates.size() > maxDelegates) {
            delegates.pollLastEntry();
            last = delegates.lastKey();
        }
    }

    /** Reserves numbers for all added flows, from {@code first}; returns the next free number. */
    int reserveNumbers(int first) {
        int next = first;
        for (Delegate delegate : delegates.values()) {
            delegate.nextFlow = next;
            next += delegate.received.count();
        }
        return next;
    }

    /** The reserved number of a flow. Flows must come in the order in which they were added. */
    int takeNumber(Flow flow) {
        return Objects.requireNonNull(delegates.get(flow.targetId()), "the reading has changed")
                .nextFlow++;
    }

    /**
     * The entries of the range for the page after {@code pageAfter}, sorted by id. Delegates
     * without own weight are merged in.
     */
    List<Voter> voters(HolderPage page, UUID pageAfter) {
        NavigableMap<UUID, Voter> voters = new TreeMap<>(BY_BYTES);
        UUID pageLast = Objects.requireNonNullElse(page.next(), Ids.AFTER_ALL);
        delegates
                .subMap(pageAfter, false, pageLast, true)
                .forEach((id, one) -> voters.put(id, voter(id, BigInteger.ZERO, one.address)));
        for (Holder holder : page.entries()) {
            UUID id = holder.userId();
            if (contains(id)) {
                voters.put(id, voter(id, new BigInteger(holder.weight()), holder.address()));
            }
        }
        return List.copyOf(voters.values());
    }

    private Voter voter(UUID id, BigInteger own, String address) {
        Delegate delegate = delegates.get(id);
        return (delegate == null ? new ReceivedFlows() : delegate.received).voter(id, own, address);
    }
}
