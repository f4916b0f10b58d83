package com.rechain.dao.tally.chain.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.MalformedDataException;
import com.rechain.dao.tally.chain.node.NodeException.Failure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Sends JSON-RPC calls to one blockchain node, with a timeout and a response size limit. */
final class NodeClient {

    /** Twice the size of 10,000 logs, which is the usual limit of providers. */
    static final int MAX_RESPONSE_BYTES = 16 << 20;

    /**
     * Sentinel result of a call that ran out of gas. Nodes report an error, but the contract is at
     * fault. Parsed JSON never equals this value.
     */
    static final JsonNode OUT_OF_GAS = new POJONode("out of gas");

    private static final Pattern NO_GAS = Pattern.compile("(?i)out ?of ?gas");
    private static final ObjectMapper JSON =
            JsonMapper.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .build();
    private static final int REQUEST_ID = 1;

    private final HttpClient http;
    private final HttpRequest.Builder template;
    private final long chainId;
    private final Duration timeout;
    private volatile boolean isChainIdVerified;

    NodeClient(HttpClient http, URI url, long chainId, Duration timeout) {
        this.http = http;
        this.chainId = chainId;
        this.timeout = timeout;
        template = HttpRequest.newBuilder(url).header("Content-Type", "application/json");
        if (url.getUserInfo() != null) {
            template.header(
                    "Authorization",
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString(url.getUserInfo().getBytes(UTF_8)));
        }
    }

    /** Failure messages have no subject: the caller prefixes the node's number. */
    <T> T read(Function<JsonNode, T> reader, String method, Object... params) {
        try {
            requireChain();
            return reader.apply(result(method, params));
        } catch (MalformedDataException e) {
            throw new NodeException(
                    "gave an answer that cannot be read (%s)".formatted(e.getMessage()));
        } catch (IOException _) {
            throw new NodeException("gave an answer that cannot be read (it is not valid JSON)");
        } catch (IllegalArgumentException _) {
            throw new NodeException("gave an answer that cannot be read");
        }
    }

    private void requireChain() throws IOException {
        if (!isChainIdVerified) {
            long actual = Hex.number(result("eth_chainId").asText());
            if (actual != chainId) {
                throw new NodeException(Failure.UNREACHABLE, "is on chain " + actual);
            }
            isChainIdVerified = true;
        }
    }

    private JsonNode result(String method, Object... params) throws IOException {
        Map<String, Object> request =
                Map.of("jsonrpc", "2.0", "id", REQUEST_ID, "method", method, "params", params);
        HttpResponse<byte[]> response = post(JSON.writeValueAsBytes(request));
        int status = response.statusCode();
        if (status != 200) {
            throw NodeErrors.of(status, errorIn(response.body()));
        }
        JsonNode answer = JSON.readTree(response.body());
        if (method.equals("eth_call")
                && NO_GAS.matcher(answer.at("/error/message").asText()).find()) {
            return OUT_OF_GAS;
        }
        if (answer.hasNonNull("error")) {
            throw NodeErrors.of(answer.get("error"));
        }
        if (answer.has("id") && !answer.get("id").asText().equals(Integer.toString(REQUEST_ID))) {
            throw new MalformedDataException("it has the id of another request");
        }
        if (!answer.has("result")) {
            throw new MalformedDataException("it has no result");
        }
        return answer.get("result");
    }

    private static JsonNode errorIn(byte[] body) {
        try {
            return JSON.readTree(body).path("error");
        } catch (IOException _) {
            return MissingNode.getInstance();
        }
    }

    private HttpResponse<byte[]> post(byte[] body) {
        var pending =
                http.sendAsync(
                        template.copy().POST(HttpRequest.BodyPublishers.ofByteArray(body)).build(),
                        BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES));
        try {
            return pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            throw new NodeException(Failure.BUSY, "did not answer in time");
        } catch (ExecutionException e) {
            // Check the chain id again: another node may come up under the same URL.
            isChainIdVerified = false;
            throw switch (e.getCause()) {
                case ConnectException _, HttpConnectTimeoutException _ ->
                        new NodeException(Failure.UNREACHABLE, "cannot be reached");
                case SSLException _ ->
                        new NodeException(Failure.UNREACHABLE, "has no valid TLS connection");
                case null, default ->
                        new NodeException("gave an answer that is cut off or too large");
            };
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new NodeException(Failure.UNREACHABLE, "was not awaited after an interrupt");
        } finally {
            pending.cancel(true);
        }
    }
}
