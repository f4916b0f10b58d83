package com.rechain.dao.user.identity.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.contract.ContractWallet;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.Keccak;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.test.chain.ProviderProxy;
import com.rechain.dao.test.chain.SharedChain;
import com.rechain.dao.user.identity.login.throttle.CostlyRequestThrottle;
import com.rechain.dao.user.identity.login.throttle.LoginConfig;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.WalletVisit;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Contracts sign by ERC-1271 and ERC-6492, on anvil. */
@QuarkusTest
class ContractSignInIT {
    private static final byte[] HASH = Keccak.of("a ballot");

    @Inject CostlyRequestThrottle throttle;
    @Inject LoginConfig config;

    private final LocalChain chain = SharedChain.get();
    private final List<ProviderProxy> nodes =
            List.of(SharedChain.provider(0), SharedChain.provider(1));
    private final Signer owner = Signer.random();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aContractSignsInForADayWhichRefreshingDoesNotExtend(boolean deployed) {
        ContractWallet wallet =
                deployed
                        ? ContractWallet.deploy(chain, owner)
                        : ContractWallet.undeployed(chain, owner);
        WalletVisit visit = WalletVisit.begin(wallet.address());

        Person contract = visit.person(visit.finish(wallet.signMessage(visit.message())));

        assertThat(contract.id())
                .isEqualTo(WalletId.of(LocalChain.ID, Address.of(wallet.address())));
        assertThat(lifetimeAfterRefresh(contract)).isEqualTo(Duration.ofDays(1));
    }

    @Test
    void aFormerOwnerIsRefusedAtOnce() {
        ContractWallet wallet = ContractWallet.deploy(chain, owner);
        WalletVisit visit = WalletVisit.begin(wallet.address());
        String signIn = wallet.signMessage(visit.message());
        String ballot = wallet.sign(HASH);
        check(wallet.address(), ballot)
                .then()
                .body("valid", equalTo(true))
                .body("blockNumber", equalTo((int) chain.latest().number()));

        wallet.changeOwner(Signer.random());

        visit.finish(signIn).then().statusCode(401);
        check(wallet.address(), ballot).then().body("valid", equalTo(false));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    void neitherTheZeroAddressNorTheEchoingPrecompileSignsIn(int address) {
        WalletVisit.begin("0x%040x".formatted(address))
                .finish("0x" + "00".repeat(65))
                .then()
                .statusCode(401);
    }

    @Test
    void failingNodesDelayContractsButNoKeyEvenIfItHasCode() {
        ContractWallet wallet = ContractWallet.deploy(chain, owner);
        chain.rpc("anvil_setCode", owner.address(), "0xef0100" + wallet.address().substring(2));
        WalletVisit visit = WalletVisit.begin(wallet.address());
        String signature = wallet.signMessage(visit.message());
        nodes.forEach(ProviderProxy::down);

        for (Response response :
                List.of(visit.finish(signature), check(wallet.address(), wallet.sign(HASH)))) {
            response.then().statusCode(503).header("Retry-After", notNullValue());
            assertThat(response.asString())
                    .contains("chain 31337")
                    .doesNotContain(ProviderProxy.SECRET, "127.0.0.1");
        }
        assertThat(lifetimeAfterRefresh(WalletVisit.signedIn(owner)))
                .isGreaterThan(Duration.ofDays(13));

        nodes.getLast().reset();
        visit.finish(signature).then().statusCode(200);
    }

    @Test
    void wrongSignaturesCountAgainstTheNetworkAndLockNoWalletOut() {
        WalletVisit visit = WalletVisit.begin(owner.address());
        for (int i = 1; i < config.perClient(); i++) {
            assertThat(throttle.countContractSignIn(new Client(visit.network(), ""))).isEmpty();
        }

        visit.finish("0x").then().statusCode(401);
        visit.finish("0x").then().statusCode(429).header("Retry-After", notNullValue());

        WalletVisit.begin(owner.address()).finish("0x").then().statusCode(401);
        visit.signedBy(owner).then().statusCode(200);
    }

    private static Duration lifetimeAfterRefresh(Person person) {
        person.refreshes(person.refreshToken()).then().statusCode(200);
        Map<String, String> session = person.asks().get("/api/v1/auth/sessions").path("items[0]");
        return Duration.between(
                Instant.parse(session.get("createdAt")), Instant.parse(session.get("expiresAt")));
    }

    private static Response check(String address, String signature) {
        return new InternalApi()
                .request()
                .contentType(ContentType.JSON)
                .body(
                        Map.of(
                                "chainId",
                                LocalChain.ID,
                                "address",
                                address,
                                "hash",
                                Hex.of(HASH),
                                "signature",
                                signature))
                .post("/internal/v1/wallet-signatures");
    }
}
