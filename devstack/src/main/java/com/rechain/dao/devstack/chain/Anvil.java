package com.rechain.dao.devstack.chain;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.binaries.ChainBinaries;
import com.rechain.dao.devstack.launch.Folders;
import com.rechain.dao.devstack.port.Ports;
import com.rechain.dao.devstack.process.ProcessSpec;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs Foundry's anvil as a chain with finality, old states and Multicall3. */
public final class Anvil implements AutoCloseable {

    public static final String NAME = "anvil";

    /** The port of {@code ./dao up --chain}, where wallets expect a local chain. */
    public static final int PORT = 8545;

    public static final String MULTICALL = "0xca11bde05977b3631167028862be2a173976ca11";

    static final long GAS_LIMIT = 100_000_000;

    private final ProcessServer server;
    private final LocalChain chain;
    private final Path cache;
    private final int proxyPort = Ports.free(1)[0];
    private final List<MiningProxy> proxies = new ArrayList<>();

    private Anvil(Path state, int port, String... options) {
        this.cache = state.resolve(NAME).resolve("old-states");
        List<String> command =
                new ArrayList<>(
                        List.of(
                                ChainBinaries.anvil().toString(),
                                "--host=127.0.0.1",
                                "--port=" + port,
                                "--chain-id=" + LocalChain.ID,
                                "--slots-in-an-epoch=1",
                                "--gas-limit=" + GAS_LIMIT,
                                "--base-fee=0",
                                "--auto-impersonate",
                                "--cache-path=" + cache));
        command.addAll(List.of(options));
        ProcessSpec spec = new ProcessSpec(NAME, command, Map.of(), state.resolve(NAME), state);
        this.server = new ProcessServer(spec, port, () -> Ports.answers(port));
        this.chain = new LocalChain("http://" + server.address());
    }

    /** Starts an empty chain on a free port, with its log below a folder. */
    public static Anvil start(Path state, String... options) {
        Anvil anvil = new Anvil(state.toAbsolutePath(), Ports.free(1)[0], options);
        anvil.launch();
        return anvil;
    }

    /** A chain that keeps its blocks and old states over a restart. {@link #launch} starts it. */
    public static Anvil persistent(Path state, int port) {
        return new Anvil(
                state,
                port,

                // Every start recreates block 0; a fixed time keeps its hash the same.
                "--timestamp=1700000000",
                "--state=state.json",
                "--state-interval=60",
                "--preserve-historical-states");
    }

    /** Starts the chain and waits until it can be used. */
    public void launch() {
        // Anvil rebuilds this cache at every start.
        Folders.delete(cache);
        server.startAndAwait();
        LocalChain.Block last = chain.latest();
        chain.rpc(
                "evm_setTime",
                Math.max(Instant.now().getEpochSecond(), last.time().getEpochSecond()));
        if (last.number() == 0) {
            JsonNode code =
                    chain.rpc("eth_call", Map.of("data", ChainBinaries.multicall()), "latest");
            chain.rpc("anvil_setCode", MULTICALL, code);
            chain.mine(1);
            chain.finalizeAll();
        }
        proxies.add(new MiningProxy(chain, new InetSocketAddress("127.0.0.1", proxyPort)));
    }

    public LocalChain chain() {
        return chain;
    }

    public ProcessServer server() {
        return server;
    }

    /** The mining proxy's URL. Through it, the finalized block keeps up with the clock. */
    public String miningProxyUrl() {
        return "http://127.0.0.1:" + proxyPort;
    }

    /**
     * Opens a mining proxy at another address of this machine, and returns its port. Anyone who
     * reaches that address can control the chain.
     */
    public int advanceAt(InetAddress address) {
        MiningProxy proxy = new MiningProxy(chain, new InetSocketAddress(address, 0));
        proxies.add(proxy);
        return proxy.port();
    }

    @Override
    public void close() {
        proxies.forEach(MiningProxy::close);
        proxies.clear();
        server.stop();
    }
}
