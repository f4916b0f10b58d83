package com.rechain.dao.test.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.encoding.Digests;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ERC-20 token of a {@link FakeSpace}. All votes get the same reading of its balances. It has
 * 18 decimals, and one whole token has weight 1. Wallet addresses are in lower case.
 */
public final class FakeToken {
    public static final long CHAIN_ID = 31_337;
    public static final int BLOCK_NUMBER = 4_711;
    public static final String BLOCK_HASH = "0x" + "b1".repeat(32);
    public static final Instant BLOCK_TIME = Instant.parse("2020-01-01T00:00:00Z");
    public static final int SIGNATURE_BLOCK = 4_800;

    private static final BigInteger WHOLE = BigInteger.TEN.pow(18);

    private final String contract = anAddress();
    private final Map<String, BigInteger> balances = new ConcurrentHashMap<>();
    private final Map<String, String> delegates = new ConcurrentHashMap<>();
    private final Set<String> excluded = new ConcurrentSkipListSet<>();
    private final Set<List<String>> signatures = ConcurrentHashMap.newKeySet();
    private final Set<Instant> askedAt = ConcurrentHashMap.newKeySet();
    private final AtomicInteger signatureChecks = new AtomicInteger();
    private volatile long minimum = 1;
    private volatile int weightDecimals;
    private volatile String delegation = "TOKEN";
    private volatile boolean nodesFail;
    private volatile boolean endless;
    private volatile FakeService.@Nullable Reply refusal;
    private volatile @Nullable String problem;

    private record Entry(String userId, String address, String weight, @Nullable String delegate) {}

    private record Page(Map<String, ?> block, List<Entry> entries, @Nullable String next) {}

    FakeToken() {}

    public static String anAddress() {
        return "0x" + HexFormat.of().formatHex(Digests.sha256(UUID.randomUUID().toString()), 0, 20);
    }

    /** The id of a wallet's account. */
    public static UUID idOf(String address) {
        ByteBuffer hash = ByteBuffer.wrap(Digests.sha256("eip155:" + CHAIN_ID + ":" + address));
        return new UUID(
                (hash.getLong() & ~0xF000L) | 0x8000L,
                (hash.getLong() & (-1L >>> 2)) | Long.MIN_VALUE);
    }

    public String contract() {
        return contract;
    }

    /** Sets a balance in whole tokens, and returns the holder's id. */
    public UUID hold(String address, long tokens) {
        return hold(address, WHOLE.multiply(BigInteger.valueOf(tokens)));
    }

    /** Sets a balance in the smallest unit, and returns the holder's id. */
    public UUID hold(String address, BigInteger balance) {
        balances.put(address, balance);
        return idOf(address);
    }

    public void delegate(String from, String to) {
        delegates.put(from, to);
    }

    public void minimum(long tokens) {
        minimum = tokens;
    }

    /** Sets the decimals in {@link #rule} only, for tests of publishing. Weights ignore it. */
    public void weightDecimals(int decimals) {
        weightDecimals = decimals;
    }

    public void exclude(String address) {
        excluded.add(address);
    }

    public void withoutDelegation() {
        delegation = "NONE";
    }

    /** The JSON of its rule. */
    public String rule() {
        return """
        {"chainId":"%d","contract":"%s","decimals":"18","weightDecimals":"%d","minimum":"%d","excluded":%s,\
        "delegation":"%s","leadSeconds":"1800"}\
        """
                .formatted(
                        CHAIN_ID,
                        contract,
                        weightDecimals,
                        minimum,
                        FakeService.JSON.<JsonNode>valueToTree(excluded),
                        delegation);
    }

    /** The JSON of partial rules that have only this token. */
    public String rules() {
        return "{\"token\":" + rule() + "}";
    }

    /** Reports the reading as incomplete; {@code reason} is FINALITY, HOLDERS or NODES. */
    public void waitFor(String reason) {
        refusal = new FakeService.Reply(503, "{\"waitingFor\":\"%s\"}".formatted(reason));
    }

    public void reportSupplyMismatch() {
        refusal = FakeService.problem(409, "state-conflict");
    }

    public void reportTooManyHolders() {
        refusal = FakeService.problem(422, "too-many-holders");
    }

    /** Serves empty pages that always have a next page, until {@link #completeReading}. */
    public void serveEndlessPages() {
        endless = true;
    }

    public void completeReading() {
        endless = false;
        refusal = null;
    }

    /** The start times of the votes for which the reading was requested. */
    public Set<Instant> askedAt() {
        return askedAt;
    }

    /** Sets the reason why publishing is refused; null allows it. */
    public void refusePublishing(@Nullable String reason) {
        problem = reason;
    }

    /** Makes a holder a contract wallet that accepts this signature of this hash. */
    public void acceptSignature(String address, String hash, String signature) {
        signatures.add(List.of(address, hash, signature));
    }

    /** Sets whether checks of its holders' signatures fail with 503. */
    public void failNodes(boolean fail) {
        nodesFail = fail;
    }

    public int signatureChecks() {
        return signatureChecks.get();
    }

    boolean knows(String address) {
        return balances.containsKey(address) || delegates.containsValue(address);
    }

    /** Its part of the facts for publishing, as fields of a JSON object. */
    String publishingFields() throws IOException {
        return "\"token\":%s,\"tokenProblem\":%s"
                .formatted(rule(), FakeService.JSON.writeValueAsString(problem));
    }

    Object entries(JsonNode question) {
        askedAt.add(Instant.parse(question.path("at").asText()));
        FakeService.Reply refused = refusal;
        if (refused != null) {
            return refused;
        }
        Map<String, ?> block =
                Map.of("number", BLOCK_NUMBER, "hash", BLOCK_HASH, "time", BLOCK_TIME.toString());
        if (endless) {
            return new Page(block, List.of(), new UUID(0, 0).toString());
        }
        List<Entry> rest =
                balances.keySet().stream()
                        .filter(address -> !excluded.contains(address))
                        .map(this::entry)
                        .filter(entry -> Long.parseLong(entry.weight()) >= Math.max(1, minimum))
                        .filter(entry ->
                                entry.userId().compareTo(question.path("after").asText("")) > 0)
                        .sorted(Comparator.comparing(Entry::userId))
                        .toList();
        List<Entry> page = rest.stream().limit(question.path("limit").asInt()).toList();
        return new Page(block, page, page.size() == rest.size() ? null : page.getLast().userId());
    }

    Object balance(JsonNode question) {
        return Map.of("balance", balanceOf(question.path("address").asText()).toString());
    }

    Object checkSignature(JsonNode question) {
        signatureChecks.incrementAndGet();
        List<String> asked =
                Stream.of("address", "hash", "signature")
                        .map(field -> question.path(field).asText())
                        .toList();
        return nodesFail
                ? FakeService.UNAVAILABLE
                : Map.of("valid", signatures.contains(asked), "blockNumber", SIGNATURE_BLOCK);
    }

    private BigInteger balanceOf(String address) {
        return balances.getOrDefault(address, BigInteger.ZERO);
    }

    private Entry entry(String address) {
        String weight = balanceOf(address).divide(WHOLE).toString();
        return new Entry(idOf(address).toString(), address, weight, delegates.get(address));
    }
}
