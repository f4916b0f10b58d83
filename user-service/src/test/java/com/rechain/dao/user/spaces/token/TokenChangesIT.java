package com.rechain.dao.user.spaces.token;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static com.rechain.dao.user.support.TokenApi.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.test.chain.ProviderProxy;
import com.rechain.dao.test.chain.SharedChain;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.TokenApi;
import com.rechain.dao.user.support.signin.WalletVisit;
import io.quarkus.test.junit.QuarkusTest;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A space follows its token when amounts are burned, sold or delegated. */
@QuarkusTest
class TokenChangesIT {
    private static final String BURNED = "0x000000000000000000000000000000000000dead";
    private static final String WHALE = address(1);

    @Test
    void burnedAndStrandedTokensAreAmongTheLargestButHaveNoVote() {
        TokenApi api = TokenApi.minted(Map.of(WHALE, 20, BURNED, 970));
        String contract = api.token().address();
        api.token().mint(contract, BigInteger.TEN);
        SharedChain.get().finalizeAll();
        api.read();

        UUID space =
                api.space(
                        Person.create(),
                        Map.of("contract", "local:" + contract, "proposalThreshold", "15"));

        fresh().get("/api/v1/spaces/{id}/holders", space)
                .then()
                .body("items.address", contains(BURNED, WHALE, contract))
                .body("items.weight", contains("0", "20", "0"));
        fresh().get("/api/v1/spaces/{id}/holders/{address}", space, "eth:" + WHALE)
                .then()
                .body("errors[0].rule", equalTo("address-chain"));
        new InternalApi()
                .settings(space)
                .then()
                .body("settings.proposing.threshold", equalTo("15"));
    }

    @Test
    void anAuthorsWeightFollowsTransfersAndDelegations() {
        Signer key = Signer.random();
        Person author = WalletVisit.signedIn(key);
        TokenApi api = TokenApi.minted(Map.of(WHALE, 100, key.address(), 5));
        api.read();
        UUID space = api.space(Person.create(), Map.of());
        author.joins(space);

        api.token().transfer(WHALE, key.address(), BigInteger.TEN);
        SharedChain.get().finalizeAll();
        TokenApi.until(() -> weight(space, author), "15"::equals);

        TokenApi.providers(ProviderProxy::down);
        assertThat(weight(space, author)).isEqualTo("5");
        TokenApi.providers(ProviderProxy::reset);

        api.token().transfer(key.address(), WHALE, BigInteger.valueOf(15));
        api.token().delegate(Map.of(WHALE, key.address()));
        SharedChain.get().finalizeAll();
        TokenApi.until(() -> weight(space, author), "105"::equals);
    }

    private static String weight(UUID space, Person author) {
        return new InternalApi()
                .publishing(space, author.id(), Instant.now(), List.of())
                .path("weight");
    }
}
