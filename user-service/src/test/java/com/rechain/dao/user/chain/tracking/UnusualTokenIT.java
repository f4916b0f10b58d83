package com.rechain.dao.user.chain.tracking;

import static com.rechain.dao.user.support.TokenApi.address;
import static com.rechain.dao.user.support.TokenApi.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.test.chain.SharedChain;
import com.rechain.dao.user.chain.token.TokenRows;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.TokenApi;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tokens on anvil whose answers are longer than one word. */
@QuarkusTest
class UnusualTokenIT {
    /** A proxy that answers {@code delegates(address)} with an empty list. */
    private static final String PARTIAL_DELEGATION =
            "0x60003560e01c63587cde1e146045573660006000376000600036600073%s"
                    + "5af43d600060003e6040573d6000fd5b3d6000f35b602060005260406000f3";

    /** The proxy of early Vyper, which always returns 4,096 bytes. */
    private static final String FORWARDER =
            "0x366000600037611000600036600073%s5af4602c57600080fd5b6110006000f3";

    private static final Path MIGRATION =
            Path.of(
                    "src/main/resources/db/migration/V41__mark_tokens_whose_delegates_are_lists.sql");
    private static final String UNSUPPORTED = "split among several delegates";

    private final LocalChain chain = SharedChain.get();
    private TokenApi api;
    private Person ada;

    @Inject Primary primary;

    @BeforeEach
    void mint() {
        api = TokenApi.minted(Map.of(address(1), 3, address(2), 4));
        ada = Person.create();
    }

    @Test
    void aTokenWithPartialDelegationIsFoundedWithoutDelegation() {
        putBehind(PARTIAL_DELEGATION);

        assertThat(api.read().path("delegates").asBoolean()).isFalse();
        api.found(ada, Map.of("delegation", "TOKEN"), Map.of())
                .then()
                .statusCode(400)
                .body("errors[0].message", containsString(UNSUPPORTED));
        new InternalApi()
                .publishing(api.space(ada, Map.of()), ada.id(), Instant.now(), List.of())
                .then()
                .statusCode(200)
                .body(containsString("\"delegation\":\"NONE\""));
    }

    @Test
    void aSpaceThatCountsDelegationsGetsNoElectorateOnceTheyAreLists() {
        api.read();
        UUID space = api.space(ada, Map.of("delegation", "TOKEN"));
        putBehind(PARTIAL_DELEGATION);
        Instant start = TokenApi.voteStart();

        assertThat(TokenApi.electorate(api.rule(TokenRule.Delegation.NONE), start, 10)).hasSize(2);
        TokenApi.entries(api.rule(), start, null, 10)
                .then()
                .statusCode(503)
                .body("waitingFor", equalTo("NODES"));
        new InternalApi()
                .publishing(space, ada.id(), start, List.of())
                .then()
                .body("tokenProblem", containsString(UNSUPPORTED));
    }

    @Test
    void theMigrationMarksOnlyTokensOfWhichAllHoldersDelegateTo0x20() throws IOException {
        String offset = "0x%040x".formatted(32);
        TokenApi sound = TokenApi.minted(Map.of(address(1), 3, address(2), 4));
        sound.token().delegate(address(1), offset);
        api.token().mint(offset, BigInteger.ONE);
        api.token().delegate(Map.of(address(1), offset, address(2), offset, offset, offset));
        chain.finalizeAll();
        sound.read();
        api.read();

        Sql.of(Files.readString(MIGRATION).replaceAll("--.*|;", "").strip()).update(primary);

        assertThat(List.of(sound, api))
                .map(one ->
                        primary.call(c -> TokenRows.find(c, one.rule()))
                                .orElseThrow()
                                .facts()
                                .delegates())
                .containsExactly(true, false);
    }

    @Test
    void aTokenBehindAProxyOfEarlyVyperIsRead() {
        putBehind(FORWARDER);

        assertThat(api.read().path("name").asText()).isEqualTo("Loom");
        assertThat(json(api.show()).path("holders").asInt()).isEqualTo(2);
    }

    /** Replaces the token's code, and keeps its balances. */
    private void putBehind(String proxy) {
        String code = DemoToken.deploy(chain, "Loom", "LOOM", 0).address().substring(2);
        chain.rpc("anvil_setCode", api.token().address(), proxy.formatted(code));
        chain.mine(1);
        chain.finalizeAll();
    }
}
