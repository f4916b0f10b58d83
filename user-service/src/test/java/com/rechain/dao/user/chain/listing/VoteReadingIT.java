package com.rechain.dao.user.chain.listing;

import static com.rechain.dao.user.support.TokenApi.address;
import static com.rechain.dao.user.support.TokenApi.json;
import static com.rechain.dao.user.support.TokenApi.providers;
import static com.rechain.dao.user.support.TokenApi.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.test.chain.ProviderProxy;
import com.rechain.dao.test.chain.SharedChain;
import com.rechain.dao.user.chain.reading.ReadingRows;
import com.rechain.dao.user.chain.token.TokenRows;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.TokenApi;
import io.quarkus.test.junit.QuarkusMock;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hamcrest.Matchers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A vote gets all holders at one final block, or nothing. */
@QuarkusTest
class VoteReadingIT {
    private static final String ADA = address(1);
    private static final String BEN = address(2);
    private static final String CAY = address(3);

    private final LocalChain chain = SharedChain.get();

    @Inject TokenHolderListings listings;
    @Inject Primary primary;
    @Inject ReplicaReads reads;

    /** Retries of unfinished readings would use up the calls that later tests allow. */
    @AfterEach
    void dropUnfinishedReadings() {
        Sql.of(
                        "UPDATE token_reading SET state = 'EXPIRED', lease_owner = NULL WHERE state = 'PENDING' AND kind = 'VOTE'")
                .update(primary);
    }

    @Test
    void aVoteWaitsForFinalityAndCountsNeitherUndoneNorLaterTransfers() {
        TokenApi api = TokenApi.minted(Map.of(ADA, 10));
        api.read();
        api.token().transfer(ADA, BEN, BigInteger.TWO);
        api.token().transfer(ADA, CAY, BigInteger.ONE);
        Instant start = chain.latest().time();
        api.awaitWaiting(start, "FINALITY");
        api.balance(start, ADA).then().statusCode(404);

        chain.reorganize(1);
        until(chain::finalizeAll, block -> block.time().isAfter(start));
        api.token().transfer(ADA, address(4), BigInteger.ONE);
        chain.finalizeAll();

        assertThat(api.weights(start)).isEqualTo(Map.of(ADA, 8, BEN, 2));
        JsonNode block = json(TokenApi.entries(api.rule(), start, null, 1)).path("block");
        LocalChain.Block chosen = chain.block(block.path("number").asLong());
        assertThat(block.path("hash").asText()).isEqualTo(chosen.hash());
        assertThat(start)
                .isAfterOrEqualTo(chosen.time())
                .isBefore(chain.block(chosen.number() + 1).time());
        providers(ProviderProxy::down);
        api.balance(start, ADA).then().body("balance", equalTo("8"));
        api.balance(start, CAY).then().body("balance", equalTo("0"));
    }

    @Test
    void failingNodesMakeAVoteWaitUntilOneOfThemWorks() {
        TokenApi api = TokenApi.minted(Map.of(ADA, 10, BEN, 1));
        api.read();
        Instant start = TokenApi.voteStart();
        List<Consumer<ProviderProxy>> faults =
                List.of(
                        ProviderProxy::rateLimit,
                        ProviderProxy::emptyCalls,
                        ProviderProxy::truncateAnswers,
                        provider -> provider.keepStates(1));

        // Each fault meets a reading of its own; the last is that of the vote.
        for (int i = faults.size() - 1; i >= 0; i--) {
            providers(ProviderProxy::reset);
            providers(faults.get(i));
            api.awaitWaiting(start.minusSeconds(i), "NODES");
        }

        SharedChain.provider(1).reset();
        assertThat(api.weights(start)).isEqualTo(Map.of(ADA, 10, BEN, 1));
    }

    @Test
    void aVoteBeforeTheDeploymentHasNoHolders() {
        Instant start = TokenApi.voteStart();
        TokenApi api = TokenApi.minted(Map.of(ADA, 1));
        api.read();

        assertThat(api.weights(start)).isEmpty();
    }

    @Test
    void balancesThatStopAddingUpAreNeverServed() {
        TokenApi api = new TokenApi(DemoToken.deployPlain(chain));
        api.token().mint(ADA, BigInteger.TEN);
        chain.finalizeAll();
        api.read();
        api.token().mintSilently(BEN, BigInteger.ONE);
        Instant start = TokenApi.voteStart();

        until(
                () ->
                        TokenApi.entries(api.rule(), start, null, 1)
                                .then()
                                .statusCode(Matchers.oneOf(409, 503))
                                .extract()
                                .statusCode(),
                status -> status == 409);
        api.awaitShown("/problem/code", "does-not-add-up");
        api.balance(start, ADA).then().statusCode(404);

        api.token().mint(BEN, BigInteger.ONE);
        chain.finalizeAll();
        api.track(Person.create());
        api.awaitShown("/state", "READY");
    }

    @Test
    void aReadingOfSeveralPagesContinuesAfterAFailure() {
        Map<String, BigInteger> balances =
                IntStream.rangeClosed(1, 2_100)
                        .boxed()
                        .collect(Collectors.toMap(TokenApi::address, i -> BigInteger.valueOf(i)));
        TokenApi api = new TokenApi(DemoToken.deployPlain(chain));
        api.token().mint(balances);
        Instant start = TokenApi.voteStart();
        api.read();
        SharedChain.provider(1).down();
        // Enough for the supply and the first page.
        SharedChain.provider(0).failAfter("eth_call", 5);
        api.awaitWaiting(start, "NODES");

        assertThat(
                        primary.call(c ->
                                        ReadingRows.forVote(
                                                c,
                                                TokenRows.find(c, api.rule()).orElseThrow().id(),
                                                start))
                                .orElseThrow()
                                .progress()
                                .holderCount())
                .isBetween(1_999L, 2_000L);
        SharedChain.provider(0).reset();
        List<JsonNode> entries =
                TokenApi.electorate(api.rule(TokenRule.Delegation.NONE), start, 700);

        assertThat(entries)
                .map(entry -> entry.path("userId").asText())
                .hasSize(2_100)
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(entries)
                .allMatch(entry ->
                        balances.get(entry.path("address").asText())
                                .toString()
                                .equals(entry.path("weight").textValue()));
    }

    @Test
    void tooManyHoldersRefusePublishingAndTheVote() {
        TokenApi api = TokenApi.minted(Map.of(ADA, 1));
        Instant start = TokenApi.voteStart();
        api.read();
        api.weights(start);
        Person ada = Person.create();
        UUID space = api.space(ada, Map.of());
        UUID token = primary.call(c -> TokenRows.find(c, api.rule())).orElseThrow().id();
        // Storing a million rows would take too long, so only their count is set.
        QuarkusMock.installMockForType(
                new TokenHolderListings(primary, reads) {
                    @Override
                    public TokenHolderListing.Totals totals(TokenHolderListing listing) {
                        return new TokenHolderListing.Totals(
                                listing.holders(), BigInteger.TEN, BigInteger.ONE, BigInteger.ONE);
                    }
                },
                TokenHolderListings.class);
        String count = "UPDATE token_reading SET holders = ? WHERE token_id = ?";

        Sql.of(count, 1_000_000, token).update(primary);
        TokenApi.entries(api.rule(), start, null, 1).then().statusCode(200);
        new InternalApi()
                .publishingInSecret(space, ada.id())
                .then()
                .body("tokenProblem", containsString("A secret vote can have at most 100000"));

        Sql.of(count, 1_000_001, token).update(primary);
        TokenApi.entries(api.rule(), start, null, 1).then().statusCode(422);
        new InternalApi()
                .publishing(space, ada.id(), start, List.of())
                .then()
                .body("tokenProblem", containsString("More than a million"));
    }

    @Test
    void theSumsInTheDatabaseAgreeWithTheRule() {
        TokenApi api =
                TokenApi.minted(
                        IntStream.rangeClosed(1, 40)
                                .boxed()
                                .collect(Collectors.toMap(TokenApi::address, i -> i * 37)));
        api.token()
                .delegate(
                        IntStream.rangeClosed(1, 38)
                                .boxed()
                                .collect(
                                        Collectors.toMap(
                                                TokenApi::address, i -> address(36 + i % 6))));
        Instant start = TokenApi.voteStart();
        api.read();
        TokenRule rule =
                new TokenRule(
                        LocalChain.ID,
                        api.token().address(),
                        2,
                        0,
                        BigInteger.TWO,
                        List.of(address(20), address(39)),
                        TokenRule.Delegation.TOKEN,
                        0);
        List<JsonNode> entries = TokenApi.electorate(rule, start, 7);
        TokenHolderListing stored = listings.newestFromPrimary(rule).orElseThrow();
        // A reading of this size is added up in many ranges.
        TokenHolderListing large =
                new TokenHolderListing(stored.readingId(), stored.block(), 1_200_000, rule);
        Map<String, Integer> received =
                entries.stream()
                        .filter(entry -> entry.hasNonNull("delegate"))
                        .collect(
                                Collectors.toMap(
                                        entry -> entry.path("delegate").asText(),
                                        entry -> entry.path("weight").asInt(),
                                        Integer::sum));

        assertThat(entries).hasSize(33);
        assertThat(listings.totals(large))
                .isEqualTo(listings.totals(stored))
                .isEqualTo(
                        new TokenHolderListing.Totals(
                                33,
                                BigInteger.valueOf(
                                        entries.stream()
                                                .mapToInt(entry -> entry.path("weight").asInt())
                                                .sum()),
                                BigInteger.TWO,
                                BigInteger.valueOf(14)));
        assertThat(listings.hasTooManyHolders(large)).isFalse();
        assertThat(listings.ranking(large))
                .isEqualTo(listings.ranking(stored))
                .hasSize(5)
                .allMatch(delegate ->
                        received.get(delegate.address()) == delegate.received().intValue());
    }
}
