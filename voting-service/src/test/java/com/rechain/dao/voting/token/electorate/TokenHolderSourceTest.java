package com.rechain.dao.voting.token.electorate;

import static com.rechain.dao.test.fake.FakeToken.idOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.platform.domain.token.TokenReadingsApi.Holder;
import com.rechain.dao.platform.domain.token.TokenReadingsApi.HolderPage;
import com.rechain.dao.platform.domain.token.TokenReadingsApi.ReadBlock;
import com.rechain.dao.platform.domain.token.TooManyHoldersException;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.ElectoratePage;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Entry;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.tally.power.Flows;
import com.rechain.dao.tally.power.Policy;
import com.rechain.dao.tally.power.Scope;
import com.rechain.dao.tally.rules.DelegationRule;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.test.fake.FakeToken;
import com.rechain.dao.voting.box.electorate.freeze.source.ElectorateSink;
import com.rechain.dao.voting.box.electorate.freeze.source.FrozenFlows;
import com.rechain.dao.voting.box.electorate.freeze.source.NumberedFlow;
import com.rechain.dao.voting.box.electorate.store.Voter;
import com.rechain.dao.voting.token.electorate.TokenHolderSource.Limits;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenHolderSourceTest {
    private static final ReadBlock BLOCK = new ReadBlock(7, "0x07", Instant.EPOCH);
    private static final String TREASURY = address(999);

    private final List<Holder> holders = new ArrayList<>();
    private final Rows rows = new Rows(new ArrayList<>(), new ArrayList<>());

    private record Rows(List<Voter> voters, List<NumberedFlow> flows) implements ElectorateSink {
        @Override
        public void keepLease() {}

        @Override
        public void writeFlows(List<NumberedFlow> more) {
            flows.addAll(more);
        }

        @Override
        public void writeVoters(List<Voter> more) {
            voters.addAll(more);
        }
    }

    @ParameterizedTest
    @CsvSource({"1000, 1000", "1, 1000", "7, 1000", "7, 5", "1000, 1"})
    void pagesAndRangesOfAnySizeGiveTheRowsThatMembersWouldGet(int pageSize, int delegates) {
        Random random = new Random(1);
        Map<UUID, BigInteger> own = new HashMap<>();
        Map<UUID, List<Delegation>> inForce = new HashMap<>();
        for (int i = 1; i <= 100; i++) {
            int to = 80 + random.nextInt(40);
            hold(i, i, i % 5 == 0 ? null : address(to));
            own.put(id(i), BigInteger.valueOf(i));
            if (i % 5 != 0 && to != i) {
                inForce.put(
                        id(i),
                        List.of(
                                new Delegation(
                                        id(i), id(to), new Scope.Space(), Delegation.WHOLE)));
            }
        }
        FrozenFlows expected =
                new FrozenFlows(
                        Flows.of(own, inForce, Policy.of(DelegationRule.DIRECT, BigInteger.ONE)));
        List<Entry> entries =
                holders.stream().map(one -> new Entry(one.userId(), one.weight())).toList();

        copy(
                TokenRule.Delegation.TOKEN,
                new Limits(1_000, delegates),
                after -> page(after, pageSize));

        assertThat(rows.flows())
                .allMatch(one -> idOf(one.ownerAddress()).equals(one.flow().ownerId()))
                .map(one -> new NumberedFlow(one.number(), one.flow(), null))
                .containsExactlyInAnyOrderElementsOf(expected.numbered());
        assertThat(rows.voters())
                .allMatch(one -> idOf(one.address()).equals(one.voterId()))
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("address")
                .isEqualTo(
                        expected.voters(
                                new ElectoratePage(Instant.EPOCH, entries, null, 0, null, true),
                                null));
    }

    @Test
    void mutualAndChainedDelegationsPassOnOnlyOwnWeight() {
        hold(1, 1, address(2));
        hold(2, 20, address(1));
        hold(3, 300, address(4));
        hold(4, 4_000, address(5));

        copy(TokenRule.Delegation.TOKEN, Limits.USUAL, after -> page(after, 2));

        assertThat(weights()).containsExactly("1+20", "20+1", "300+0", "4000+300", "0+4000");
    }

    @Test
    void noWeightFlowsToItsOwnerOrToAnExcludedAddress() {
        hold(1, 1, address(1));
        hold(2, 2, TREASURY);
        hold(3, 3, address(0));

        copy(TokenRule.Delegation.TOKEN, Limits.USUAL, after -> page(after, 2));

        assertThat(weights()).containsExactly("1+0", "2+0", "3+0");
        assertThat(rows.flows()).isEmpty();
    }

    @Test
    void aRuleWithoutDelegationIgnoresDelegates() {
        hold(1, 1, address(2));

        copy(TokenRule.Delegation.NONE, Limits.USUAL, after -> page(after, 2));

        assertThat(weights()).containsExactly("1+0");
    }

    @Test
    void delegatesWithoutTokensCountForTheLimit() {
        hold(1, 1, address(2));

        copy(TokenRule.Delegation.TOKEN, new Limits(2, 1), after -> page(after, 2));
        assertThatThrownBy(() ->
                        copy(TokenRule.Delegation.TOKEN, new Limits(1, 1), after -> page(after, 2)))
                .isInstanceOf(TooManyHoldersException.class);
    }

    @Test
    void pagesOfDifferentBlocksAreRefused() {
        hold(1, 1, null);
        hold(2, 2, null);
        HolderPage other = new HolderPage(new ReadBlock(7, "0x08", Instant.EPOCH), List.of(), null);
        Function<UUID, HolderPage> pages =
                after -> after.equals(Ids.BEFORE_ALL) ? page(after, 1) : other;

        assertThatThrownBy(() -> copy(TokenRule.Delegation.NONE, Limits.USUAL, pages))
                .hasMessageContaining("different blocks");
    }

    @Test
    void aRangeEndsAtItsLimitOfDelegates() {
        DelegateRange range = new DelegateRange(Ids.BEFORE_ALL, 2);

        for (long high : new long[] {-5, 3, 1, 2, 4}) {
            range.add(TokenRule.flow(id(1), new UUID(high, 0), BigInteger.ONE), address(2));
        }

        assertThat(range.last()).isEqualTo(new UUID(2, 0));
        assertThat(range.reserveNumbers(10)).isEqualTo(12);
    }

    private void copy(
            TokenRule.Delegation delegation, Limits limits, Function<UUID, HolderPage> pages) {
        TokenRule token =
                new TokenRule(
                        FakeToken.CHAIN_ID,
                        address(888),
                        18,
                        0,
                        BigInteger.ONE,
                        List.of(TREASURY),
                        delegation,
                        60);
        new TokenHolderSource(token, "DEMO", pages.apply(Ids.BEFORE_ALL), pages, limits)
                .copyTo(rows);
    }

    private HolderPage page(UUID after, int size) {
        List<Holder> page =
                holders.stream()
                        .filter(one -> one.userId().toString().compareTo(after.toString()) > 0)
                        .sorted(Comparator.comparing(one -> one.userId().toString()))
                        .limit(size)
                        .toList();
        return new HolderPage(BLOCK, page, page.size() < size ? null : page.getLast().userId());
    }

    private List<String> weights() {
        return rows.voters().stream()
                .sorted(Comparator.comparing(Voter::address))
                .map(one -> one.ownWeight() + "+" + one.receivedWeight())
                .toList();
    }

    private void hold(int holder, int weight, String delegate) {
        holders.add(new Holder(id(holder), address(holder), Integer.toString(weight), delegate));
    }

    private static UUID id(int holder) {
        return idOf(address(holder));
    }

    private static String address(int number) {
        return "0x%040x".formatted(number);
    }
}
