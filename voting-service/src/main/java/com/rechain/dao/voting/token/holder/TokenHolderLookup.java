package com.rechain.dao.voting.token.holder;

import com.rechain.dao.platform.domain.token.TokenReadingsApi.BalanceQuestion;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.ChoiceText;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import com.rechain.dao.voting.box.electorate.store.Electorate;
import com.rechain.dao.voting.box.electorate.store.ElectorateBlock;
import com.rechain.dao.voting.box.electorate.store.Voter;
import com.rechain.dao.voting.token.holder.HolderView.DelegateBallot;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the weight and delegate of a wallet address. Only an address without a vote needs
 * user-service.
 */
@ApplicationScoped
public class TokenHolderLookup {
    private static final String DELEGATE =
            """
            SELECT entry.address, revision.choice, revision.reason FROM electorate_flow flow
            STRAIGHT_JOIN electorate_entry entry ON entry.proposal_id = flow.proposal_id AND entry.voter_id = flow.target_id
            LEFT JOIN ballot FORCE INDEX (PRIMARY) ON ballot.proposal_id = flow.proposal_id AND ballot.voter_id = flow.target_id
            LEFT JOIN ballot_revision revision ON revision.proposal_id = flow.proposal_id
                AND revision.voter_id = ballot.voter_id AND revision.revision = ballot.revision
            WHERE flow.proposal_id = ? AND flow.owner_id = ? LIMIT 1\
            """;

    private final BallotBoxes boxes;
    private final ElectorateReads electorates;
    private final PrimaryFirstReads reads;
    private final BalanceClient balances;

    TokenHolderLookup(
            BallotBoxes boxes,
            ElectorateReads electorates,
            PrimaryFirstReads reads,
            BalanceClient balances) {
        this.boxes = boxes;
        this.electorates = electorates;
        this.reads = reads;
        this.balances = balances;
    }

    /**
     * The wallet's weight and delegate; empty if this is not a token vote, or is not frozen yet.
     */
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
                balance.flatMap(held -> token.whyUnlisted(address, held)).orElse(null),
                null);
    }

    private HolderView listed(Box box, Voter voter, String address, ElectorateBlock block) {
        boolean isSealed = boxes.isSealed(box);
        Optional<Delegate> delegate = delegate(box, voter, !isSealed && !box.rules().isSecret());
        // While ballots are hidden, show the frozen weight: the current one reveals who has voted.
        BigInteger weight =
                isSealed ? voter.ownWeight().add(voter.receivedWeight()) : voter.weight();
        return new HolderView(
                address,
                voter.voterId(),
                block,
                voter.ownWeight().toString(),
                weight.toString(),
                delegate.map(Delegate::address).orElse(null),
                null,
                null,
                delegate.map(Delegate::ballot).orElse(null));
    }

    private record Delegate(String address, @Nullable DelegateBallot ballot) {}

    private Optional<Delegate> delegate(Box box, Voter holder, boolean showsBallot) {
        Sql select = Sql.of(DELEGATE, box.proposalId(), holder.voterId());
        return reads.read(connection ->
                select.first(
                        connection,
                        row ->
                                new Delegate(
                                        Hex.of(row.getBytes(1)),
                                        showsBallot ? ballot(box, row) : null)));
    }

    private static @Nullable DelegateBallot ballot(Box box, ResultSet row) throws SQLException {
        String choice = row.getString(2);
        return choice == null
                ? null
                : new DelegateBallot(ChoiceText.of(box, choice), row.getString(3));
    }
}
