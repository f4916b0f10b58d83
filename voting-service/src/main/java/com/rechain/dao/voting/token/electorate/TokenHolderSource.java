package com.rechain.dao.voting.token.electorate;

import com.rechain.dao.platform.domain.token.TokenReadingsApi.Holder;
import com.rechain.dao.platform.domain.token.TokenReadingsApi.HolderPage;
import com.rechain.dao.platform.domain.token.TooManyHoldersException;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.voting.box.electorate.freeze.source.ElectorateSink;
import com.rechain.dao.voting.box.electorate.freeze.source.ElectorateSource;
import com.rechain.dao.voting.box.electorate.freeze.source.NumberedFlow;
import com.rechain.dao.voting.box.electorate.store.ElectorateBlock;
import com.rechain.dao.voting.box.electorate.store.Voter;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The token holders at a vote's block. Each delegation is one flow of the holder's own weight,
 * which the delegate does not pass on.
 *
 * <p>A million flows do not fit in the heap, so the holders are paged twice. The first pass adds up
 * what each delegate receives, and the second writes entries and flows. If there are very many
 * delegates, both passes are repeated for each {@link DelegateRange}.
 */
final class TokenHolderSource implements ElectorateSource {
    private final TokenRule token;
    private final @Nullable String symbol;
    private final HolderPage firstPage;
    private final Function<UUID, HolderPage> pageAfter;
    private final Limits limits;
    private int copiedVoters;
    private int copiedFlows;

    /** The maximum number of voters in an electorate, and of delegates in memory at a time. */
    record Limits(long voters, int delegates) {
        /** A delegate takes about 400 bytes. */
        static final Limits USUAL = new Limits(TokenRule.MOST_HOLDERS, 50_000);
    }

    private record Delegated(Flow flow, String from, String to) {}

    TokenHolderSource(
            TokenRule token,
            @Nullable String symbol,
            HolderPage firstPage,
            Function<UUID, HolderPage> pageAfter,
            Limits limits) {
        this.token = token;
        this.symbol = symbol;
        this.firstPage = firstPage;
        this.pageAfter = pageAfter;
        this.limits = limits;
    }

    @Override
    public WeightScale scale() {
        return new WeightScale(token.weightDecimals(), symbol);
    }

    @Override
    public ElectorateBlock block() {
        return new ElectorateBlock(
                firstPage.block().number(), firstPage.block().hash(), firstPage.block().time());
    }

    @Override
    public VoteRecord described(VoteRecord electorate) {
        return electorate
                .with("blockNumber", firstPage.block().number())
                .with("blockHash", firstPage.block().hash())
                .with("blockTime", firstPage.block().time());
    }

    @Override
    public void copyTo(ElectorateSink sink) {
        UUID after = Ids.BEFORE_ALL;
        while (!after.equals(Ids.AFTER_ALL)) {
            DelegateRange range = new DelegateRange(after, limits.delegates());
            if (token.delegation() != TokenRule.Delegation.NONE) {
                eachPage(sink, (page, _) -> addUp(page, range));
            }
            int expectedFlows = range.reserveNumbers(copiedFlows);
            eachPage(sink, (page, previous) -> copy(page, previous, range, sink));
            if (copiedFlows != expectedFlows) {
                throw new IllegalStateException("the delegations of the reading have changed");
            }
            after = range.last();
        }
    }

    private void addUp(HolderPage page, DelegateRange range) {
        delegations(page).forEach(one -> range.add(one.flow(), one.to()));
    }

    private void copy(HolderPage page, UUID previous, DelegateRange range, ElectorateSink sink) {
        List<Voter> voters = range.voters(page, previous);
        copiedVoters += voters.size();
        if (copiedVoters > limits.voters()) {
            throw new TooManyHoldersException();
        }
        sink.writeVoters(voters);
        List<NumberedFlow> flows = new ArrayList<>();
        for (Delegated one : delegations(page)) {
            if (range.contains(one.flow().targetId())) {
                flows.add(new NumberedFlow(range.takeNumber(one.flow()), one.flow(), one.from()));
            }
        }
        copiedFlows += flows.size();
        sink.writeFlows(flows);
    }

    private List<Delegated> delegations(HolderPage page) {
        List<Delegated> all = new ArrayList<>();
        for (Holder holder : page.entries()) {
            token.delegateOf(holder.address(), holder.delegate())
                    .ifPresent(delegate -> all.add(delegated(holder, delegate)));
        }
        return all;
    }

    private Delegated delegated(Holder holder, String delegate) {
        UUID delegateId = WalletId.of(token.chainId(), Address.of(delegate));
        Flow flow = TokenRule.flow(holder.userId(), delegateId, new BigInteger(holder.weight()));
        return new Delegated(flow, holder.address(), delegate);
    }

    /** Calls the action with each page and the id after which that page begins. */
    private void eachPage(ElectorateSink sink, BiConsumer<HolderPage, UUID> action) {
        action.accept(firstPage, Ids.BEFORE_ALL);
        UUID after = firstPage.next();
        while (after != null) {
            sink.keepLease();
            HolderPage page = pageAfter.apply(after);
            if (!page.block().equals(firstPage.block())) {
                throw new IllegalStateException("user-service sent pages of different blocks");
            }
            action.accept(page, after);
            after = page.next();
        }
    }
}
