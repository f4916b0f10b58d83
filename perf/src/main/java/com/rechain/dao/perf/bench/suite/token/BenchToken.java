package com.rechain.dao.perf.bench.suite.token;

import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.tally.json.Sha256;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;

/** A token of which two holders in five delegate. One holder in a hundred is a delegate. */
record BenchToken(DemoToken contract, int holders) {
    static BenchToken mint(LocalChain chain, int holders) {
        Map<String, BigInteger> balances = new LinkedHashMap<>();
        Map<String, String> delegates = new LinkedHashMap<>();
        for (int i = 0; i < holders; i++) {
            balances.put(address(i), DemoToken.whole(1 + i % 1_000));
            if (i >= holders - flows(holders)) {
                delegates.put(address(i), address((holders - 1 - i) / 40));
            }
        }
        DemoToken contract = DemoToken.deploy(chain);
        contract.mint(balances);
        contract.delegate(delegates);
        return new BenchToken(contract, holders);
    }

    int flows() {
        return flows(holders);
    }

    private static int flows(int holders) {
        return holders / 5 * 2;
    }

    private static String address(int holder) {
        return "0x" + Sha256.hex("holder " + holder).substring(0, 40);
    }
}
