package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.voting.box.electorate.store.Voter;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sums and hashes the weight delegated to one voter. Flows must come in {@link Flow#ORDER}. */
public final class ReceivedFlows {
    private final MerkleTree sources = new MerkleTree();
    private BigInteger weight = BigInteger.ZERO;

    public void add(Flow flow) {
        sources.append(flow.leafHash());
        weight = weight.add(flow.amount());
    }

    public int count() {
        return Math.toIntExact(sources.size());
    }

    public Voter voter(UUID id, BigInteger own, @Nullable String address) {
        String root = count() == 0 ? null : HexFormat.of().formatHex(sources.root());
        return new Voter(id, own, weight, root, BigInteger.ZERO, address);
    }
}
