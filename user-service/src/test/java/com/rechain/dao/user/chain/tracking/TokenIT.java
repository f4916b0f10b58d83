package com.rechain.dao.user.chain.tracking;

import static com.rechain.dao.user.support.TokenApi.address;
import static com.rechain.dao.user.support.TokenApi.json;
import static com.rechain.dao.user.support.TokenApi.providers;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.contract.ContractWallet;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.test.chain.ProviderProxy;
import com.rechain.dao.test.chain.SharedChain;
import com.rechain.dao.user.chain.Chain;
import com.rechain.dao.user.chain.NodeBudget;
import com.rechain.dao.user.chain.TestChains;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.TokenApi;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Looking up tokens on anvil, and finding their holders through providers with limits and faults.
 */
@QuarkusTest
class TokenIT {
    private final LocalChain chain = SharedChain.get();

    @Inject TokenLookup lookup;

    @Test
    void chainsAreListedWithoutTheirNodes() {
        assertThat(json(given().get("/api/v1/chains")))
                .hasToString("{\"items\":[{\"id\":31337,\"name\":\"Anvil\",\"leadSeconds\":0}]}");
    }

    @Test
    void aNewTokenIsShownAtOnceAndReadWhenItIsFinal() {
        TokenApi api =
                new TokenApi(DemoToken.deploy(chain, "Lo\u202Eom\n" + "m".repeat(300), "LOOM", 18));
        long deployed = chain.latest().number();
        api.token()
                .mint(Map.of(address(1), DemoToken.whole(999_999), address(2), DemoToken.whole(1)));
        api.show().then().statusCode(404);

        api.track(Person.create())
                .then()
                .statusCode(200)
                .body("name", equalTo("Loom" + "m".repeat(60)))
                .body("symbol", equalTo("LOOM"))
                .body("totalSupply", equalTo(DemoToken.whole(1_000_000).toString()))
                .body("weightDecimals", equalTo(5))
                .body("state", equalTo("SCANNING"));
        api.awaitShown("/problem/code", "not-final");
        LocalChain.Block last = chain.finalizeAll();

        JsonNode ready = api.awaitShown("/state", "READY");
        assertThat(ready.path("holders").asInt()).isEqualTo(2);
        assertThat(ready.at("/block/hash").asText()).isEqualTo(last.hash());
        assertThat(ready.at("/progress/fromBlock").asLong()).isEqualTo(deployed);
    }

    @Test
    void anEarlyTokenMayHaveABytes32NameAndABalanceAtTheZeroAddress() {
        // Answers name() and symbol() with "MKR" as bytes32, and every other call with 1.
        String code =
                "60003560e01c806306fdde0314906395d89b411417801590624d4b5260e81b020160005260206000f3";
        String deploying = "0x60%02x80600b6000396000f3".formatted(code.length() / 2);
        TokenApi api =
                new TokenApi(
                        new DemoToken(
                                chain, chain.deploy(Signer.random().address(), deploying + code)));
        chain.finalizeAll();

        JsonNode ready = api.read();

        assertThat(ready.path("name").asText()).isEqualTo("MKR");
        assertThat(ready.path("holders").asInt()).isOne();
    }

    @Test
    void badInputNamesItsCause() {
        Person ada = Person.create();

        given().put(TokenApi.PATH, address(1)).then().statusCode(401);
        ada.asks()
                .put("/api/v1/chains/7/tokens/" + address(1))
                .then()
                .statusCode(404)
                .body("detail", containsString("chain 7"));
        ada.asks()
                .put(TokenApi.PATH, "0x12")
                .then()
                .statusCode(400)
                .body("detail", containsString("40 hexadecimal"));
        Map.of(
                        address(1),
                        "not-a-contract",
                        ContractWallet.deploy(chain, Signer.random()).address(),
                        "not-a-token",
                        DemoToken.deployPlain(chain).address(),
                        "no-supply")
                .forEach((contract, reason) ->
                        ada.asks()
                                .put(TokenApi.PATH, contract)
                                .then()
                                .statusCode(422)
                                .body("reason", equalTo(reason)));
    }

    @Test
    void unfitNodesAreNamedAndNeverBlameTheToken() {
        TokenApi api = TokenApi.minted(Map.of(address(1), 1));
        Person ada = Person.create();
        Map<String, Consumer<ProviderProxy>> faults =
                Map.of(
                        "502",
                        ProviderProxy::down,
                        "finalized",
                        ProviderProxy::withoutFinalized,
                        "Multicall3",
                        ProviderProxy::withoutMulticall,
                        "old state",
                        provider -> provider.keepStates(3));

        faults.forEach((cause, fault) -> {
            providers(provider -> fault.accept(provider.reset()));
            assertThat(api.track(ada).then().statusCode(503).extract().asString())
                    .contains(cause)
                    .doesNotContain(ProviderProxy.SECRET, "127.0.0.1");
        });
        api.show().then().statusCode(404);
    }

    @Test
    void nodesOfAnotherChainAreNotUsed() {
        Chain other = TestChains.anvilAs(1).all().getFirst();

        assertThatThrownBy(() -> lookUp(other, Ids.next()))
                .hasMessageContainingAll("unavailable", "31337");
    }

    @Test
    void lookupsAreLimitedForAnAccountAndForAllTogether() {
        Chain own = TestChains.anvilAs(LocalChain.ID).all().getFirst();
        UUID account = Ids.next();
        for (int i = 0; i < TokenLookup.LOOKUPS_PER_ACCOUNT; i++) {
            assertThatThrownBy(() -> lookUp(own, account)).hasMessageContaining("no contract");
        }

        assertThatThrownBy(() -> lookUp(own, account))
                .hasMessageContaining("30 new tokens an hour");
        // Each lookup takes three of the 100 calls.
        assertThat(
                        IntStream.range(0, 5)
                                .mapToObj(_ ->
                                        catchThrowable(() -> lookUp(own, Ids.next())).getMessage()))
                .last()
                .asString()
                .contains("too many new tokens today");
        assertThat(own.budget(NodeBudget.Purpose.VOTE).delay()).isZero();
    }

    @Test
    void aScanKeepsToTheLimitsOfProvidersAndResumesAfterAnOutage() {
        TokenApi api = TokenApi.minted(Map.of(address(0), 1));
        IntStream.range(1, 12).forEach(i -> api.token().mint(address(i), BigInteger.ONE));
        chain.finalizeAll();
        providers(provider ->
                provider.limitRange(3)
                        .limitLogs(2)
                        .failAfter("eth_getLogs", 6)
                        .failMethod("eth_getBlockReceipts"));
        api.track(Person.create()).then().statusCode(200);

        JsonNode stuck = api.awaitShown("/problem/code", "nodes-failing");
        assertThat(stuck.toString()).contains("SCANNING").doesNotContain(ProviderProxy.SECRET);
        assertThat(stuck.at("/progress/scannedBlock").asLong())
                .isStrictlyBetween(
                        stuck.at("/progress/fromBlock").asLong(),
                        stuck.at("/progress/finalBlock").asLong());

        providers(provider -> provider.reset().limitRange(3));
        assertThat(api.awaitShown("/state", "READY").path("holders").asInt()).isEqualTo(12);
    }

    @Test
    void logsThatWereCutSilentlyAreScannedAgain() {
        TokenApi api =
                TokenApi.minted(Map.of(address(1), 1, address(2), 2, address(3), 3, address(4), 4));
        providers(provider -> provider.cutLogs(2));

        assertThat(api.read().path("holders").asInt()).isEqualTo(4);
    }

    @Test
    void aTokenIsRefusedWhileItDoesNotAddUp() {
        TokenApi api = new TokenApi(DemoToken.deployPlain(chain));
        api.token().mint(address(1), DemoToken.whole(5));
        api.token().mintSilently(address(2), DemoToken.whole(1));
        chain.finalizeAll();
        Person ada = Person.create();
        api.track(ada).then().statusCode(200).body("delegates", equalTo(false));

        api.awaitShown("/state", "REFUSED");
        api.found(ada, Map.of(), Map.of())
                .then()
                .statusCode(422)
                .body("reason", equalTo("does-not-add-up"))
                .body("detail", containsString("add up to 5, but the supply is 6"));

        api.token().transfer(address(1), address(2), BigInteger.ONE);
        chain.finalizeAll();
        assertThat(api.read().path("holders").asInt()).isEqualTo(2);
    }

    private void lookUp(Chain on, UUID account) {
        lookup.find(on, Address.of(address(1)), account, "contract");
    }
}
