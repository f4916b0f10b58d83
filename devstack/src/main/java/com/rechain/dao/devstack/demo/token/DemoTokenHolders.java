package com.rechain.dao.devstack.demo.token;

import static com.rechain.dao.devstack.chain.contract.DemoToken.whole;

import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Deploys the demo's ERC-20 token, and gives it holders, delegations and a treasury. */
public final class DemoTokenHolders {

    /** The first contract of anvil's first account always has this address. */
    public static final String TOKEN = "0x5fbdb2315678afecb367f032d93f642f64180aa3";

    /** The wallet that users are told to import. It has neither voted nor delegated. */
    public static final Signer VISITOR = Signer.demo(1);

    public static final Signer FOUNDER = Signer.demo(0);

    static final String TREASURY = Signer.of("treasury").address();

    private static final int WELL_KNOWN_ACCOUNTS = 10;
    private static final int HOLDERS = 40;

    private DemoTokenHolders() {}

    /** Deploys and distributes the token, unless an earlier start has done so. */
    public static void create(LocalChain chain) {
        if (chain.rpc("eth_getCode", TOKEN, "latest").asText().equals("0x")) {
            DemoToken.deploy(chain, "Tidewatch", "TIDE", 18);
        }
        DemoToken token = new DemoToken(chain, TOKEN);
        if (token.totalSupply().signum() == 0) {
            distribute(token);
        }
    }

    /** Mints a token for the demo's holders. Holders with an even number delegate. */
    public static void distribute(DemoToken token) {
        List<String> delegates = TokenScript.shipped().delegates();
        Map<String, BigInteger> balances = new HashMap<>(Map.of(TREASURY, whole(400_000)));
        Map<String, String> delegations = new HashMap<>();
        for (int i = 0; i < WELL_KNOWN_ACCOUNTS; i++) {
            balances.put(Signer.demo(i).address(), whole(12_500));
        }
        delegates.forEach(name -> balances.put(Signer.of(name).address(), whole(21_000)));
        for (int i = 1; i <= HOLDERS; i++) {
            String holder = Signer.of("holder " + i).address();
            balances.put(holder, whole(500L * i + 50));
            if (i % 2 == 0) {
                delegations.put(holder, Signer.of(delegates.get(i % delegates.size())).address());
            }
        }
        token.delegate(delegations);
        // Minting comes last, because a non-zero supply marks the setup as complete.
        token.mint(balances);
    }
}
