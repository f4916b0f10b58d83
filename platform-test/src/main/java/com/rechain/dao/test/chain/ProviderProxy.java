package com.rechain.dao.test.chain;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.test.chain.FaultyRpcHandler.Fault;
import com.rechain.dao.test.fake.HttpStub;

/**
 * A proxy in front of a chain that simulates the limits and faults of public RPC providers. Faults
 * accumulate until {@link #reset}. They are set over HTTP, so any class loader can set them.
 */
public final class ProviderProxy implements AutoCloseable {

    /** The API key in the URL. Error responses echo it, and the platform must never leak it. */
    public static final String SECRET = "SECRET-api-key";

    private final LocalChain control;
    private final Runnable stop;

    ProviderProxy(String url, Runnable stop) {
        this.control = new LocalChain(url);
        this.stop = stop;
    }

    public static ProviderProxy inFrontOf(LocalChain chain) {
        HttpStub server = HttpStub.start(new FaultyRpcHandler(chain)::handle);
        return new ProviderProxy(server.url() + "/v3/" + SECRET, server::close);
    }

    public String url() {
        return control.url();
    }

    /** Removes all faults, and sets the counts of calls to zero. */
    public ProviderProxy reset() {
        control.rpc(FaultyRpcHandler.RESET);
        return this;
    }

    /** Refuses to search more blocks than this for logs, as QuickNode does. */
    public ProviderProxy limitRange(long blocks) {
        return set(Fault.RANGE, blocks);
    }

    /** Refuses a search that finds more logs than this, as Infura does. */
    public ProviderProxy limitLogs(int logs) {
        return set(Fault.LOGS, logs);
    }

    /** Returns only the first logs of a search, without an error. */
    public ProviderProxy cutLogs(int logs) {
        return set(Fault.CUT_LOGS, logs);
    }

    /** Serves state only for the latest blocks, like a node that is not an archive node. */
    public ProviderProxy keepStates(int blocks) {
        return set(Fault.STATES, blocks);
    }

    /** From now on, responds with 502 and a page that contains the API key. */
    public ProviderProxy down() {
        return set(Fault.STATUS, 502);
    }

    /** Answers 429. */
    public ProviderProxy rateLimit() {
        return set(Fault.STATUS, 429);
    }

    /** Drops the second half of each answer. */
    public ProviderProxy truncateAnswers() {
        return set(Fault.TRUNCATED, 1);
    }

    /** Answers each {@code eth_call} with {@code 0x}. */
    public ProviderProxy emptyCalls() {
        return set(Fault.EMPTY_CALLS, 1);
    }

    /** Claims to be another chain. */
    public ProviderProxy chainId(long id) {
        return set(Fault.CHAIN_ID, id);
    }

    public ProviderProxy withoutFinalized() {
        return set(Fault.NO_FINALIZED, 1);
    }

    public ProviderProxy withoutMulticall() {
        return set(Fault.NO_MULTICALL, 1);
    }

    public ProviderProxy failMethod(String method) {
        return failAfter(method, 0);
    }

    /** Lets {@code calls} more calls of a method succeed, and fails all later ones. */
    public ProviderProxy failAfter(String method, int calls) {
        control.rpc(FaultyRpcHandler.FAIL_AFTER, method, calls);
        return this;
    }

    /** The number of calls since the last reset, including refused ones. */
    public int calls() {
        return control.rpc(FaultyRpcHandler.CALLS).valueStream().mapToInt(JsonNode::asInt).sum();
    }

    public int calls(String method) {
        return control.rpc(FaultyRpcHandler.CALLS).path(method).asInt();
    }

    @Override
    public void close() {
        stop.run();
    }

    private ProviderProxy set(Fault fault, long value) {
        control.rpc(FaultyRpcHandler.SET, fault, value);
        return this;
    }
}
