package com.rechain.dao.test.chain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.test.fake.HttpStub;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The server behind a {@link ProviderProxy}. Like some providers, it rejects batches. */
final class FaultyRpcHandler {

    static final String SET = "proxy_set";
    static final String FAIL_AFTER = "proxy_failAfter";
    static final String RESET = "proxy_reset";
    static final String CALLS = "proxy_calls";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final LocalChain chain;
    private final Map<Fault, Long> faults = new ConcurrentHashMap<>();
    private final Map<String, Integer> calls = new ConcurrentHashMap<>();
    private final Map<String, Integer> lastGoodCall = new ConcurrentHashMap<>();

    enum Fault {
        RANGE,
        LOGS,
        CUT_LOGS,
        STATES,
        STATUS,
        TRUNCATED,
        EMPTY_CALLS,
        CHAIN_ID,
        NO_FINALIZED,
        NO_MULTICALL
    }

    FaultyRpcHandler(LocalChain chain) {
        this.chain = chain;
    }

    void handle(HttpExchange exchange) throws IOException {
        JsonNode request = JSON.readTree(exchange.getRequestBody().readAllBytes());
        String method = request.required("method").asText();
        if (method.startsWith("proxy_")) {
            control(method, request.path("params"));
            HttpStub.answer(exchange, 200, "application/json", result(request, calls).toString());
            return;
        }
        boolean fails =
                calls.merge(method, 1, Integer::sum)
                        > lastGoodCall.getOrDefault(method, Integer.MAX_VALUE);
        Long status = faults.get(Fault.STATUS);
        if (status != null) {
            HttpStub.answer(
                    exchange,
                    status.intValue(),
                    "text/html",
                    "<h1>Cannot serve %s</h1>".formatted(exchange.getRequestURI()));
            return;
        }
        JsonNode answer =
                fails
                        ? error(request, -32603, "internal error at " + exchange.getRequestURI())
                        : answer(method, request);
        String body = answer.toString();
        HttpStub.answer(
                exchange,
                200,
                "application/json",
                has(Fault.TRUNCATED) ? body.substring(0, body.length() / 2) : body);
    }

    private void control(String method, JsonNode params) {
        String name = params.path(0).asText();
        switch (method) {
            case SET -> faults.put(Fault.valueOf(name), params.path(1).asLong());
            case FAIL_AFTER ->
                    lastGoodCall.put(name, calls.getOrDefault(name, 0) + params.path(1).asInt());
            case RESET -> List.of(faults, calls, lastGoodCall).forEach(Map::clear);
            default -> {}
        }
    }

    private JsonNode answer(String method, JsonNode request) throws IOException {
        if (has(Fault.NO_FINALIZED) && request.toString().contains("\"finalized\"")) {
            return error(request, -32602, "invalid argument 0: hex string without 0x prefix");
        }
        return switch (method) {
            case "eth_chainId" ->
                    result(
                            request,
                            "0x"
                                    + Long.toHexString(
                                            faults.getOrDefault(Fault.CHAIN_ID, LocalChain.ID)));
            case "eth_getLogs" -> logs(request);
            case "eth_call", "eth_getCode", "eth_getBalance" -> state(method, request);
            default -> forward(request);
        };
    }

    private JsonNode logs(JsonNode request) throws IOException {
        JsonNode filter = request.at("/params/0");
        if (has(Fault.RANGE)
                && number(filter.path("toBlock")) - number(filter.path("fromBlock"))
                        >= limit(Fault.RANGE)) {
            return error(
                    request,
                    -32614,
                    "eth_getLogs is limited to a %d range".formatted(limit(Fault.RANGE)));
        }
        JsonNode answer = forward(request);
        JsonNode logs = answer.path("result");
        if (logs.size() > limit(Fault.LOGS)) {
            return error(
                    request,
                    -32005,
                    "query returned more than %d results".formatted(limit(Fault.LOGS)));
        }
        return logs.size() > limit(Fault.CUT_LOGS)
                ? result(request, logs.valueStream().limit(limit(Fault.CUT_LOGS)).toList())
                : answer;
    }

    private JsonNode state(String method, JsonNode request) throws IOException {
        if (has(Fault.STATES)
                && chain.latest().number() - number(request.at("/params/1"))
                        >= limit(Fault.STATES)) {
            return error(request, -32000, "missing trie node");
        }
        boolean isCall = method.equals("eth_call");
        String target = request.at(isCall ? "/params/0/to" : "/params/0").asText();
        boolean empty =
                (isCall && has(Fault.EMPTY_CALLS))
                        || (has(Fault.NO_MULTICALL) && target.equalsIgnoreCase(Anvil.MULTICALL));
        return empty ? result(request, "0x") : forward(request);
    }

    /** The number of a block that is named by number, tag or hash (EIP-1898). */
    private long number(JsonNode block) {
        JsonNode found =
                block.has("blockHash")
                        ? chain.rpc("eth_getBlockByHash", block.path("blockHash"), false)
                        : chain.rpc("eth_getBlockByNumber", block.asText("latest"), false);
        return found.isNull()
                ? chain.latest().number()
                : Long.decode(found.path("number").asText());
    }

    private boolean has(Fault fault) {
        return faults.containsKey(fault);
    }

    private long limit(Fault fault) {
        return faults.getOrDefault(fault, Long.MAX_VALUE);
    }

    private JsonNode forward(JsonNode request) throws IOException {
        return JSON.readTree(chain.exchange(JSON.writeValueAsBytes(request)));
    }

    private static JsonNode result(JsonNode request, Object result) {
        return JSON.valueToTree(
                Map.of("jsonrpc", "2.0", "id", request.path("id"), "result", result));
    }

    private static JsonNode error(JsonNode request, int code, String message) {
        Map<String, Object> error = Map.of("code", code, "message", message);
        return JSON.valueToTree(Map.of("jsonrpc", "2.0", "id", request.path("id"), "error", error));
    }
}
