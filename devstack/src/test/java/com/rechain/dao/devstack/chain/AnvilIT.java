package com.rechain.dao.devstack.chain;

import static com.rechain.dao.devstack.chain.contract.DemoToken.whole;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.chain.LocalChain.Block;
import com.rechain.dao.devstack.chain.contract.ContractWallet;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.devstack.port.Ports;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AnvilIT {

    private static final Signer ADA = Signer.demo(1);
    private static final Signer BEN = Signer.of("ben");

    @TempDir static Path state;
    private static Anvil anvil;
    private static LocalChain chain;

    @BeforeAll
    static void start() {
        anvil = Anvil.persistent(state, Ports.free(1)[0]);
        anvil.launch();
        chain = anvil.chain();
    }

    @AfterAll
    static void stop() {
        anvil.close();
    }

    @Test
    void signsTheSameBytesAsAnvil() throws IOException {
        JsonNode typed =
                new ObjectMapper()
                        .readTree(
                                """
                                {"types": {"EIP712Domain": [{"name": "name", "type": "string"}],
                                           "Note": [{"name": "from", "type": "address"}, {"name": "text", "type": "string"},
                                                    {"name": "revision", "type": "uint32"}]},
                                 "primaryType": "Note", "domain": {"name": "Test"},
                                 "message": {"from": "%s", "text": "Grüße", "revision": 17}}
                                """
                                        .formatted(BEN.address()));
        for (int i = 0; i < 10; i++) {
            Signer signer = Signer.demo(i);
            assertThat(signer.signMessage("Grüße"))
                    .isEqualTo(
                            chain.rpc(
                                            "personal_sign",
                                            EthereumEncoding.hex(EthereumEncoding.utf8("Grüße")),
                                            signer.address())
                                    .asText());
            assertThat(signer.signTypedData(typed))
                    .isEqualTo(chain.rpc("eth_signTypedData_v4", signer.address(), typed).asText());
        }
    }

    @Test
    void aReorganisationUndoesATransferThatIsNotFinal() {
        DemoToken token = DemoToken.deploy(chain);
        token.mint(BEN.address(), whole(5));
        Block minted = chain.finalizeAll();
        token.transfer(BEN.address(), ADA.address(), whole(2));
        Block transferred = chain.latest();

        chain.reorganize(1);

        assertThat(chain.block(transferred.number())).isNotEqualTo(transferred);
        assertThat(chain.block(minted.number())).isEqualTo(minted);
        assertThat(token.balanceOf(BEN.address())).isEqualTo(whole(5));
        assertThat(token.balanceOf(ADA.address())).isZero();
    }

    @Test
    void mintsForMoreHoldersThanFitIntoABlock() {
        try (Anvil own = Anvil.start(state.resolve("own"))) {
            DemoToken token = DemoToken.deploy(own.chain());

            token.mint(
                    IntStream.rangeClosed(1, 2_001)
                            .boxed()
                            .collect(Collectors.toMap("0x%040x"::formatted, _ -> whole(1))));

            assertThat(token.totalSupply()).isEqualTo(whole(2_001));
        }
    }

    @Test
    void aContractWalletAcceptsOnlyItsPresentOwner() {
        ContractWallet wallet = ContractWallet.deploy(chain, BEN);
        String check =
                EthereumEncoding.call(
                        "isValidSignature(bytes32,bytes)",
                        EthereumEncoding.hex(Signer.hashMessage("yes")),
                        EthereumEncoding.bytes(wallet.signMessage("yes")));
        assertThat(chain.call(wallet.address(), check)).startsWith("0x1626ba7e");

        wallet.changeOwner(ADA);

        assertThat(chain.call(wallet.address(), check)).startsWith("0xffffffff");
    }

    @Test
    void thePlatformSeesAFinalBlockOfNowWithAllTransactions() {
        DemoToken.deployPlain(chain);
        long deployed = chain.latest().number();
        long now = Instant.now().getEpochSecond();

        Block seen = new LocalChain(anvil.miningProxyUrl()).finalized();

        assertThat(seen.number()).isGreaterThanOrEqualTo(deployed);
        assertThat(seen.time().getEpochSecond()).isGreaterThanOrEqualTo(now);
    }

    @Test
    void keepsBlocksLogsAndOldStatesOverRestarts() {
        DemoToken token = DemoToken.deploy(chain);
        token.mint(BEN.address(), whole(5));
        Block first = chain.latest();
        token.mint(BEN.address(), whole(2));
        Block last = chain.latest();
        Block genesis = chain.block(0);

        for (int i = 0; i < 2; i++) {
            anvil.close();
            anvil.launch();
            token.mint(BEN.address(), whole(1));
        }

        assertThat(List.of(genesis, first, last))
                .allSatisfy(block -> assertThat(chain.block(block.number())).isEqualTo(block));
        assertThat(supplyAt(token, first)).isEqualTo(whole(5));
        assertThat(supplyAt(token, last)).isEqualTo(whole(7));
        assertThat(chain.rpc("eth_getLogs", Map.of("address", token.address(), "fromBlock", "0x0")))
                .hasSize(4);
        assertThat(chain.rpc("eth_getCode", Anvil.MULTICALL, "0x0").asText()).startsWith("0x60");
    }

    private static BigInteger supplyAt(DemoToken token, Block block) {
        Map<String, String> call =
                Map.of("to", token.address(), "data", EthereumEncoding.call("totalSupply()"));
        return EthereumEncoding.number(
                chain.rpc("eth_call", call, Map.of("blockHash", block.hash())).asText());
    }
}
