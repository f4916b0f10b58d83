package com.rechain.dao.devstack.chain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Controls a running anvil. Each transaction makes a block, any address can send, and gas is free.
 */
public final class LocalChain {

    public static final long ID = 31337;

    /** The number of blocks by which {@code finalized} lags. */
    private static final int FINALITY = 2;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String url;

    public LocalChain(String url) {
        this.url = url;
    }

    public String url() {
        return url;
    }

    /** Makes a JSON-RPC call and returns its result; throws if it returns an error. */
    public JsonNode rpc(String method, Object... params) {
        try {
            byte[] request =
                    JSON.writeValueAsBytes(
                            Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params));
            JsonNode answer = JSON.readTree(exchange(request));
            if (!answer.has("result")) {
                throw new IllegalStateException("%s failed: %s".formatted(method, answer));
            }
            return answer.path("result");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a raw JSON-RPC request and returns the response body. */
    public byte[] exchange(byte[] body) throws IOException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(url))
                        .timeout(TIMEOUT)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                        .build();
        try {
            return HTTP.send(request, HttpResponse.BodyHandlers.ofByteArray()).body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    public Block latest() {
        return blockAt("latest");
    }

    public Block finalized() {
        return blockAt("finalized");
    }

    public Block block(long number) {
        return blockAt("0x" + Long.toHexString(number));
    }

    public synchronized void mine(int blocks) {
        rpc("anvil_mine", blocks);
    }

    /** Makes all blocks so far final, and returns the last of them. */
    public synchronized Block finalizeAll() {
        mine(FINALITY);
        return finalized();
    }

    /** Replaces the last blocks by empty ones, so their transactions never happened. */
    public synchronized void reorganize(int depth) {
        rpc("anvil_reorg", depth, List.of());
    }

    /** Calls a contract at the latest block, without a transaction. */
    public String call(String to, String data) {
        return rpc("eth_call", Map.of("to", to, "data", data), "latest").asText();
    }

    /** Sends a transaction and waits for its block. Throws if it reverts. */
    public void send(String from, String to, String data) {
        transact(Map.of("from", from, "to", to, "data", data));
    }

    /** Deploys a contract and returns its address. */
    public String deploy(String from, String code) {
        return transact(Map.of("from", from, "data", code)).path("contractAddress").asText();
    }

    private synchronized JsonNode transact(Map<String, String> fields) {
        Map<String, String> transaction = new HashMap<>(fields);
        // Estimating the gas would run each transaction many times.
        transaction.put("gas", "0x" + Long.toHexString(Anvil.GAS_LIMIT));
        transaction.put("gasPrice", "0x0");
        JsonNode receipt = rpc("eth_sendTransactionSync", transaction);
        if (!receipt.path("status").asText().equals("0x1")) {
            throw new IllegalStateException(
                    "A transaction of %s reverted".formatted(fields.get("from")));
        }
        return receipt;
    }

    private Block blockAt(String tag) {
        JsonNode block = rpc("eth_getBlockByNumber", tag, false);
        return new Block(
                Long.decode(block.required("number").asText()),
                block.required("hash").asText(),
                Instant.ofEpochSecond(Long.decode(block.required("timestamp").asText())));
    }

    /** A block of the chain. */
    public record Block(long number, String hash, Instant time) {}
}
