package com.rechain.dao.devstack.chain.contract;

import static com.rechain.dao.devstack.chain.EthereumEncoding.call;
import static com.rechain.dao.devstack.chain.EthereumEncoding.number;
import static com.rechain.dao.devstack.chain.EthereumEncoding.utf8;

import com.rechain.dao.devstack.chain.LocalChain;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/** An ERC-20 token on the local chain. Amounts are in its smallest unit. */
public record DemoToken(LocalChain chain, String address) {

    private static final int DECIMALS = 18;
    private static final int MINTS_PER_BLOCK = 2_000;
    private static final int DELEGATIONS_PER_BLOCK = 1_000;

    /** OpenZeppelin's ERC20Votes with 18 decimals and no supply. */
    public static DemoToken deploy(LocalChain chain) {
        return deploy(chain, "Demo Token", "DEMO", DECIMALS);
    }

    public static DemoToken deploy(LocalChain chain, String name, String symbol, int decimals) {
        return new DemoToken(
                chain,
                ContractDeployer.deploy(chain, "DemoToken", utf8(name), utf8(symbol), decimals));
    }

    /** A token without {@code delegates}. */
    public static DemoToken deployPlain(LocalChain chain) {
        return new DemoToken(chain, ContractDeployer.deploy(chain, "PlainToken"));
    }

    /** Converts whole tokens to the smallest unit, assuming 18 decimals. */
    public static BigInteger whole(long tokens) {
        return BigInteger.TEN.pow(DECIMALS).multiply(BigInteger.valueOf(tokens));
    }

    public void mint(String holder, BigInteger amount) {
        mint(Map.of(holder, amount));
    }

    /** Mints in batches of 2,000 token holders per block. */
    public void mint(Map<String, BigInteger> amounts) {
        sendInBatches("mint(address[],uint256[])", amounts, MINTS_PER_BLOCK);
    }

    /** Raises a balance and the supply without a log. Only a plain token can do that. */
    public void mintSilently(String holder, BigInteger amount) {
        chain.send(
                ContractDeployer.DEPLOYER,
                address,
                call("mintSilently(address,uint256)", holder, amount));
    }

    public void transfer(String from, String to, BigInteger amount) {
        chain.send(from, address, call("transfer(address,uint256)", to, amount));
    }

    public void delegate(String holder, String delegate) {
        chain.send(holder, address, call("delegate(address)", delegate));
    }

    /** Sets the delegates of many holders. */
    public void delegate(Map<String, String> delegates) {
        sendInBatches("delegateFor(address[],address[])", delegates, DELEGATIONS_PER_BLOCK);
    }

    public BigInteger balanceOf(String holder) {
        return number(chain.call(address, call("balanceOf(address)", holder)));
    }

    public BigInteger totalSupply() {
        return number(chain.call(address, call("totalSupply()")));
    }

    private void sendInBatches(String function, Map<String, ?> byHolder, int size) {
        for (List<String> holders :
                byHolder.keySet().stream().gather(Gatherers.windowFixed(size)).toList()) {
            List<?> values = holders.stream().map(byHolder::get).toList();
            chain.send(ContractDeployer.DEPLOYER, address, call(function, holders, values));
        }
    }
}
