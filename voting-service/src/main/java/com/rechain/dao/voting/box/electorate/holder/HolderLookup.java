package com.rechain.dao.voting.box.electorate.holder;

import com.rechain.dao.platform.domain.token.TokenReadingsApi.BalanceQuestion;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.Boxes;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import com.rechain.dao.voting.box.electorate.store.Electorate;
import com.rechain.dao.voting.box.electorate.store.ElectorateBlock;
import com.rechain.dao.voting.box.electorate.store.Voter;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.util.Optional;
import java.util.UUID;

/** Finds the standing of an address. Only an address without a vote needs user-service. */
@ApplicationScoped
public class HolderLookup {
    private static final String DELEGATE =
            """
            SELECT entry.address FROM electorate_flow flow
            STRAIGHT_JOIN electorate_entry entry ON entry.proposal_id = flow.proposal_id AND entry.voter_id = flow.target_id
            WHERE flow.proposal_id = ? AND flow.owner_id = ? LIMIT 1\
            """;

    private final Boxes boxes;
    private final ElectorateReads electorates;
    private final PrimaryFirstReads reads;
    private final BalanceClient balances;

    HolderLookup(
            Boxes boxes,
            ElectorateReads electorates,
            PrimaryFirstReads reads,
            BalanceClient balances) {
        this.boxes = boxes;
        this.electorates = electorates;
        this.reads = reads;
        this.balances = balances;
    }

    /** The standing; empty if the vote has no token, or its electorate is not frozen. */
    public Optional<HolderView> find(Box box, Address address) {
        TokenRule token = box.rules().token();
        if (token == null) {
            return Optional.empty();
        }
        return electorates
                .find(box.proposalId())
                .map(Electorate::block)
                .map(block -> standing(box, token, address, block));
    }

    private HolderView standing(Box box, TokenRule token, Address wallet, ElectorateBlock block) {
        UUID id = WalletId.of(token.chainId(), wallet);
        String address = wallet.hex();
        Optional<Voter> voter = electorates.voter(box.proposalId(), id);
        if (voter.isPresent()) {
            return listed(box, voter.get(), address, block);
        }
        Optional<BigInteger> balance =
                balances.balance(new BalanceQuestion(token.toJson(), box.startsAt(), address));
        return new HolderView(
                address,
                id,
                block,
                "0",
                "0",
                null,
                balance.map(BigInteger::toString).orElse(null),
                balance.flatMap(held -> token.whyUnlisted(address, held)).orElse(null));
    }

    private HolderView listed(Box box, Voter voter, String address, ElectorateBlock block) {
        // Weight that was taken back tells who has voted.
        BigInteger weight =
                boxes.isSealed(box)
                        ? voter.ownWeight().add(voter.receivedWeight())
                        : voter.weight();
        return new HolderView(
                address,
                voter.voterId(),
                block,
                voter.ownWeight().toString(),
                weight.toString(),
                delegate(box, voter).orElse(null),
                null,
                null);
    }

    private Optional<String> delegate(Box box, Voter holder) {
        Sql select = Sql.of(DELEGATE).with(box.proposalId(), holder.voterId());
        return reads.read(connection -> select.first(connection, row -> Hex.of(row.getBytes(1))));
    }
}
