package com.rechain.dao.test.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import java.math.BigInteger;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A fault that did not happen would let the tests of the readers pass for no reason. */
class ProviderProxyIT {

    private final LocalChain chain = SharedChain.get();
    private final ProviderProxy proxy = SharedChain.provider(0).reset();
    private final LocalChain node = new LocalChain(proxy.url());

    @Test
    void limitsAndCutsLogs() {
        DemoToken token = DemoToken.deployPlain(chain);
        String from = "0x" + Long.toHexString(chain.latest().number());
        token.mint(Signer.demo(1).address(), BigInteger.ONE);
        token.mint(Signer.demo(2).address(), BigInteger.ONE);
        Supplier<JsonNode> logs = () -> node.rpc("eth_getLogs", Map.of("fromBlock", from));

        proxy.limitRange(3).limitLogs(2);
        assertThat(logs.get()).hasSize(2);
        proxy.cutLogs(1);
        assertThat(logs.get()).hasSize(1);
        proxy.limitLogs(1);
        assertThatThrownBy(logs::get).hasMessageContaining("more than 1 results");
        proxy.limitRange(2);
        assertThatThrownBy(logs::get).hasMessageContaining("limited to a 2 range");
        assertThat(proxy.calls()).isEqualTo(4);
    }

    @Test
    void forgetsOldStates() {
        Map<String, String> old = Map.of("blockHash", chain.finalized().hash());

        proxy.keepStates(3);
        assertThat(node.rpc("eth_getCode", Anvil.MULTICALL, old).asText()).startsWith("0x60");
        proxy.keepStates(2);
        assertThatThrownBy(() -> node.rpc("eth_getCode", Anvil.MULTICALL, old))
                .hasMessageContaining("missing trie node");
    }

    @Test
    void failsAfterSomeCallsWithAnErrorThatRepeatsTheSecret() {
        proxy.failAfter("eth_getBlockByNumber", 1);

        assertThat(node.latest()).isEqualTo(chain.latest());
        assertThatThrownBy(node::latest).hasMessageContaining(ProviderProxy.SECRET);
    }
}
