package com.rechain.dao.tally.verify.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.contract.ContractWallet;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.tally.chain.Abi;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.Keccak;
import com.rechain.dao.tally.chain.node.Block;
import com.rechain.dao.tally.chain.node.Blocks;
import com.rechain.dao.tally.chain.node.ChainProbe;
import com.rechain.dao.tally.chain.node.Multicall;
import com.rechain.dao.tally.chain.node.NodeException;
import com.rechain.dao.tally.chain.node.Nodes;
import com.rechain.dao.tally.chain.signature.ContractSignatures;
import com.rechain.dao.tally.chain.token.Erc20;
import com.rechain.dao.tally.chain.token.HolderScanner;
import com.rechain.dao.tally.chain.token.Holding;
import com.rechain.dao.tally.chain.token.TokenException;
import com.rechain.dao.tally.chain.token.TokenFacts;
import com.rechain.dao.test.chain.ProviderProxy;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The module {@code chain} reads a real node through a provider's limits. */
class AnvilReadingIT {

    private static final List<Address> HOLDERS =
            IntStream.rangeClosed(1, 40).mapToObj(AnvilReadingIT::address).toList();

    @TempDir private static Path folder;
    @AutoClose private static Anvil anvil;
    private static LocalChain chain;
    private static DemoToken demo;
    private static long deployed;
    private static long minted;

    @AutoClose private final ProviderProxy provider = ProviderProxy.inFrontOf(chain);

    @AutoClose
    private final Nodes nodes = new Nodes(LocalChain.ID, List.of(URI.create(provider.url())));

    private final Address contract = Address.of(demo.address());
    private final Erc20 token = new Erc20(nodes, contract);

    @BeforeAll
    static void mintForFiveHoldersABlock() {
        // Otherwise each answer of the proxy waits 40 ms for an acknowledgement.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        anvil = Anvil.start(folder);
        chain = anvil.chain();
        demo = DemoToken.deploy(chain);
        deployed = chain.latest().number();
        for (int i = 0; i < HOLDERS.size(); i += 5) {
            demo.mint(
                    HOLDERS.subList(i, i + 5).stream()
                            .collect(Collectors.toMap(Address::hex, _ -> BigInteger.TEN)));
        }
        minted = chain.finalizeAll().number();
    }

    @ParameterizedTest
    @CsvSource({"2, 99, 99", "99, 12, 99", "99, 3, 99", "99, 99, 7", "99, 99, 5"})
    void oneScanFindsAllHolders(int blocks, int logs, int cut) {
        provider.limitRange(blocks).limitLogs(logs).cutLogs(cut);

        assertThat(scan(new HolderScanner(nodes, contract))).hasSameElementsAs(HOLDERS);
    }

    @Test
    void aSecondScanFindsLogsThatWereCutWithinABlock() {
        provider.cutLogs(3);

        assertThat(scan(new HolderScanner(nodes, contract))).hasSize(24);
        assertThat(scan(HolderScanner.again(nodes, contract, 1))).hasSameElementsAs(HOLDERS);
    }

    @Test
    void theRangeGrowsAgainAfterErrors() {
        HolderScanner scanner = new HolderScanner(nodes, Address.ZERO);
        provider.limitRange(1);
        assertThat(scanner.next(0, minted).lastBlock()).isZero();

        provider.reset();
        assertThat(scanner.next(0, minted).lastBlock()).isPositive();
    }

    @Test
    void balancesComeInOrderAndInCallsOf500() {
        List<Address> asked = IntStream.range(0, 510).mapToObj(i -> address(510 - i)).toList();

        List<Holding> holdings = token.holdings(Blocks.byNumber(nodes, minted), asked, false);

        assertThat(holdings)
                .isEqualTo(
                        asked.stream()
                                .map(one ->
                                        new Holding(
                                                one,
                                                HOLDERS.contains(one)
                                                        ? BigInteger.TEN
                                                        : BigInteger.ZERO,
                                                null))
                                .toList());
        assertThat(provider.calls("eth_call")).isEqualTo(2);
    }

    @Test
    void aContractThatRevertsGivesNoBalance() {
        Erc20 other = new Erc20(nodes, Multicall.ADDRESS);

        assertThat(other.facts(Blocks.latest(nodes)))
                .asString()
                .contains("not-a-token", "totalSupply");
        assertThatThrownBy(() -> other.holdings(Blocks.latest(nodes), HOLDERS, false))
                .isInstanceOf(TokenException.class);
    }

    @Test
    void aTokenBeginsWithItsDeployment() {
        Block before = Blocks.byNumber(nodes, deployed - 1);
        Block after = Blocks.byNumber(nodes, minted);

        assertThat(token.facts(after).orElseThrow())
                .isEqualTo(new TokenFacts("Demo Token", "DEMO", 18, BigInteger.valueOf(400), true));
        assertThat(token.facts(before)).asString().contains("not-a-contract");
        assertThat(token.totalSupply(before)).isZero();
        assertThat(token.deploymentBlock(after)).isEqualTo(deployed);
        provider.keepStates(3);
        assertThat(token.deploymentBlock(Blocks.latest(nodes))).isZero();
        provider.down();
        assertThatThrownBy(() -> token.deploymentBlock(after)).isInstanceOf(NodeException.class);
    }

    @Test
    void aReplacedBlockIsNotReadAsItsSuccessor() {
        demo.mint(address(999).hex(), BigInteger.ONE);
        Block replaced = Blocks.latest(nodes);
        chain.reorganize(1);

        assertThatThrownBy(() -> token.totalSupply(replaced)).isInstanceOf(NodeException.class);
    }

    @Test
    void theBlockOfATimeIsTheLastOneOnceALaterOneIsFinal() {
        Instant time = chain.latest().time().plusSeconds(1_000);
        IntStream.range(0, 3).forEach(_ -> chain.rpc("evm_mine", time.getEpochSecond()));
        long last = chain.latest().number();
        chain.rpc("evm_mine", time.getEpochSecond() + 1);
        assertThat(Blocks.lastFinalAt(nodes, time)).isEmpty();

        chain.mine(9);
        assertThat(Blocks.lastFinalAt(nodes, time)).map(Block::number).contains(last);
        assertThat(Blocks.lastFinalAt(nodes, time.minusMillis(1)))
                .map(Block::number)
                .contains(last - 3);
        assertThat(Blocks.lastFinalAt(nodes, Instant.EPOCH)).map(Block::number).contains(0L);
    }

    @Test
    void theProbeNamesWhatANodeLacks() {
        assertThat(ChainProbe.problem(nodes)).isEmpty();
        Map.<String, Runnable>of(
                        "finalized",
                        provider::withoutFinalized,
                        "needs Multicall3",
                        provider::withoutMulticall,
                        "old state",
                        () -> provider.keepStates(5),
                        "needs logs",
                        () -> provider.failMethod("eth_getLogs"))
                .forEach((lack, fault) -> {
                    provider.reset();
                    fault.run();
                    assertThat(ChainProbe.problem(nodes).orElseThrow()).contains(lack);
                });
    }

    @Test
    void aWrappedSignatureHoldsBeforeAndAfterDeployment() {
        ContractWallet wallet = ContractWallet.undeployed(chain, Signer.of("owner"));
        String signature = wallet.sign(Keccak.of("text"));

        assertThat(accepts(wallet.address(), signature)).isTrue();
        wallet.create();
        assertThat(accepts(wallet.address(), signature)).isTrue();
        assertThat(accepts(wallet.address(), "0x" + "6492".repeat(32))).isFalse();
    }

    @Test
    void anEchoIsNoApproval() {
        assertThat(accepts("0x%040x".formatted(4), "0x")).isFalse();
    }

    @Test
    void aContractThatBurnsAllGasApprovesNothingAndHasNoBalances() {
        Address burner = address(666);
        chain.rpc("anvil_setCode", burner.hex(), "0xfe");
        chain.mine(1);

        assertThat(accepts(burner.hex(), Hex.of(Abi.encode(burner, "", "")) + "6492".repeat(16)))
                .isFalse();
        assertThatThrownBy(() ->
                        new Erc20(nodes, burner).holdings(Blocks.latest(nodes), HOLDERS, false))
                .isInstanceOf(NodeException.class);
    }

    private boolean accepts(String wallet, String signature) {
        return ContractSignatures.isValid(
                nodes,
                Blocks.latest(nodes),
                Address.of(wallet),
                Keccak.of("text"),
                Hex.bytes(signature));
    }

    private static Set<Address> scan(HolderScanner scanner) {
        Set<Address> found = new HashSet<>();
        for (long next = 0; next <= minted; ) {
            HolderScanner.Step step = scanner.next(next, minted);
            found.addAll(step.addresses());
            next = step.lastBlock() + 1;
        }
        return found;
    }

    private static Address address(int number) {
        return Address.of("0xa%039x".formatted(number));
    }
}
