package com.rechain.dao.perf.bench.suite.token;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.chain.EthereumEncoding;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.tally.json.Sha256;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** An ERC-20 token for benchmarks: 40 % of its holders delegate, and 1 % are delegates. */
record BenchToken(DemoToken contract, int holders) {
    /** Anvil hashes and copies its whole state for each block, so use few, large blocks. */
    private static final int HOLDERS_PER_BLOCK = 8_000;

    private static final String GAS = "0x" + Long.toHexString(1_000_000_000);
    private static final int FLOWS_PER_DELEGATE = 40;

    static BenchToken mint(LocalChain chain, int holders) {
        chain.rpc("evm_setBlockGasLimit", GAS);
        BenchToken token = new BenchToken(DemoToken.deploy(chain), holders);
        token.send("mint(address[],uint256[])", holders, i -> DemoToken.whole(1 + i % 1_000));
        token.send(
                "delegateFor(address[],address[])",
                token.flows(),
                i -> address(holders - 1 - i / FLOWS_PER_DELEGATE));
        return token;
    }

    int flows() {
        return holders / 5 * 2;
    }

    /** Sends transactions that pass the first {@code count} holders and a value for each. */
    private void send(String function, int count, Function<Integer, ?> value) {
        String sender = Signer.demo(0).address();
        for (List<Integer> batch :
                IntStream.range(0, count)
                        .boxed()
                        .gather(Gatherers.windowFixed(HOLDERS_PER_BLOCK))
                        .toList()) {
            String data =
                    EthereumEncoding.call(
                            function,
                            batch.stream().map(BenchToken::address).toList(),
                            batch.stream().map(value).toList());
            Map<String, String> call =
                    Map.of("from", sender, "to", contract.address(), "data", data, "gas", GAS);
            JsonNode receipt = contract.chain().rpc("eth_sendTransactionSync", call);
            if (!receipt.path("status").asText().equals("0x1")) {
                throw new IllegalStateException(function + " reverted");
            }
        }
    }

    private static String address(int holder) {
        return "0x" + Sha256.hex("holder " + holder).substring(0, 40);
    }
}
