package com.rechain.dao.test.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A space of {@link FakeUserService} with its members, their roles and their weights over time. */
public final class FakeSpace {
    private static final ObjectMapper JSON = FakeService.JSON;
    private static final Instant FOUNDED_AT = Instant.parse("2020-01-01T00:00:00Z");

    private final UUID id;
    private final String visibility;
    private final Map<String, String> roles = new ConcurrentHashMap<>();
    private final Map<UUID, Instant> joinedAt = new ConcurrentHashMap<>();
    // The ids are stored as text, because an electorate is ordered by the bytes of its user ids.
    private final ConcurrentNavigableMap<String, NavigableMap<Instant, BigInteger>> weights =
            new ConcurrentSkipListMap<>();
    private final Set<String> addressless = ConcurrentHashMap.newKeySet();
    private final List<String> delegations = new CopyOnWriteArrayList<>();
    private final FakeInvitations invitations = new FakeInvitations(this);

    private final Map<String, String> orders = new ConcurrentHashMap<>();
    private volatile int registerPageSize = 1_000;
    private volatile int orderStatus = 200;
    private volatile String refused = "";
    private volatile String closedReason = "null";
    private volatile int maxOpenProposals = Integer.MAX_VALUE;
    private volatile String scale = "\"weightDecimals\":0";
    private volatile @Nullable FakeToken token;
    private volatile long settingsVersion;
    private volatile String settings =
            """
            {"proposing":{"role":"MEMBER","actionsRole":"MEMBER","threshold":"0"},"signOffs":{"count":0,"role":"MEMBER"},\
            "timelock":{"challengeSeconds":0,"minDelaySeconds":0,"graceSeconds":1209600,"vetoRoles":["GUARDIAN"]},\
            "onlyByProposal":false}\
            """;

    FakeSpace(UUID id, String visibility) {
        this.id = id;
        this.visibility = visibility;
    }

    public UUID id() {
        return id;
    }

    public FakeInvitations invitations() {
        return invitations;
    }

    /** The space's name, which is also its slug. */
    public String name() {
        return "space-" + id.toString().substring(24);
    }

    /** Adds a MEMBER whose weight applies since the epoch, and returns the user id. */
    public UUID aMember(long weight) {
        return aMember("MEMBER", weight);
    }

    public UUID aMember(String role, long weight) {
        UUID userId = UUID.randomUUID();
        add(userId, role, BigInteger.valueOf(weight));
        return userId;
    }

    /** Adds a member, or changes role and weight from the beginning of time. */
    public void add(UUID userId, String role, BigInteger weight) {
        roles.put(userId.toString(), role);
        setWeight(userId, Instant.EPOCH, weight);
    }

    /** Sets the weight from {@code effectiveAt} on. */
    public void setWeight(UUID userId, Instant effectiveAt, BigInteger weight) {
        weights.computeIfAbsent(userId.toString(), _ -> new ConcurrentSkipListMap<>())
                .put(effectiveAt, weight);
    }

    /**
     * Delegates a part of a member's weight to another user, from the beginning of time.
     *
     * @param scope SPACE, TOPIC:label or PROPOSAL:id
     */
    public void delegate(UUID from, UUID to, String scope, int basisPoints) {
        delegations.add(
                "{\"delegatorId\":\"%s\",\"delegateId\":\"%s\",\"scope\":\"%s\",\"basisPoints\":%d}"
                        .formatted(from, to, scope, basisPoints));
    }

    /** Ends the membership. Past weights are kept. */
    public void remove(UUID userId) {
        roles.remove(userId.toString());
        setWeight(userId, Instant.now(), BigInteger.ZERO);
    }

    /** Begins a new membership of a former member, with the role MEMBER and weight 0. */
    public void joinsAgain(UUID userId, Instant at) {
        roles.put(userId.toString(), "MEMBER");
        joinedAt.put(userId, at);
    }

    /** Marks a member as having no mail address, and so as unable to sign in. */
    public void removeAddress(UUID userId) {
        addressless.add(userId.toString());
    }

    /** Sets how many members a page of the register has. */
    public void registerPages(int size) {
        registerPageSize = size;
    }

    /** A page of the register, or only the members whose ids are in the request body. */
    Object register(FakeRequest request) throws IOException {
        if (!request.body().isEmpty()) {
            return request.texts("ids")
                    .distinct()
                    .filter(roles::containsKey)
                    .map(this::entry)
                    .toList();
        }
        List<String> rest =
                roles.keySet().stream()
                        .filter(one -> one.compareTo(request.query("after", "")) > 0)
                        .sorted()
                        .toList();
        String next = rest.size() > registerPageSize ? rest.get(registerPageSize - 1) : null;
        List<Entry> all =
                Stream.concat(
                                rest.stream().limit(registerPageSize).map(this::entry),
                                next == null ? invitations.open() : Stream.empty())
                        .toList();
        return "{\"items\":%s,\"next\":%s,%s}"
                .formatted(JSON.writeValueAsString(all), JSON.writeValueAsString(next), scale);
    }

    record Entry(
            String id,
            String name,
            String weight,
            boolean invited,
            boolean signsIn,
            boolean byMail) {}

    private Entry entry(String userId) {
        boolean hasAddress = !addressless.contains(userId);
        return new Entry(
                userId,
                "user-" + userId.substring(24),
                weightAt(userId, Instant.now()).toString(),
                false,
                hasAddress,
                hasAddress);
    }

    String delegations() {
        return "{\"delegations\":[%s],\"next\":null}".formatted(String.join(",", delegations));
    }

    /** Changes the settings. {@code json} has the form in which user-service returns them. */
    public synchronized void changeSettings(String json) {
        settings = json;
        settingsVersion++;
    }

    /** The execution orders that were carried out, as JSON by execution id. */
    public Map<String, String> orders() {
        return orders;
    }

    /** Sets the response status for execution orders. Only with 200 are they carried out. */
    public void answerOrdersWith(int status) {
        orderStatus = status;
    }

    /** Refuses changes of settings that contain {@code text}. */
    public void refuseChanges(String text) {
        refused = text;
    }

    /** Sets the decimals and the unit. The weights stay the same numbers. */
    public void scale(int decimals, String unit) {
        scale = "\"weightDecimals\":%d,\"weightUnit\":\"%s\"".formatted(decimals, unit);
    }

    void use(FakeToken spaceToken) {
        token = spaceToken;
        scale(0, "DEMO");
    }

    /** The decimals and the unit as fields of a JSON object. */
    String scaleFields() {
        return scale;
    }

    /** Closes the space as an operator would. {@code reason} must not need escapes in JSON. */
    public void close(String reason) {
        closedReason = "\"" + reason + "\"";
    }

    public void reopen() {
        closedReason = "null";
    }

    /** Limits how many proposals of the space can be undecided at the same time. */
    public void limitOpenProposals(int max) {
        maxOpenProposals = max;
    }

    int order(String executionId, String body) {
        if (orderStatus == 200) {
            orders.putIfAbsent(executionId, body);
        }
        return orderStatus;
    }

    /** The facts that decide whether the user in {@code body} may publish a proposal here. */
    String publishing(String body) throws IOException {
        JsonNode question = JSON.readTree(body);
        String userId = question.path("userId").asText();
        Instant before = Instant.parse(question.path("before").asText());
        String role = roles.get(userId);
        return """
        {"role":%s,"weight":"%s","settings":%s,"refusedChanges":[%s],"closedReason":%s,"mostOpenProposals":%d,\
        "leastTotalWeight":%s,%s,%s}\
        """
                .formatted(
                        role == null ? "null" : "\"" + role + "\"",
                        weightAt(userId, before.minus(1, ChronoUnit.MICROS)),
                        settingsJson(),
                        refusedChanges(question.path("changes")),
                        closedReason,
                        maxOpenProposals,
                        question.path("secret").asBoolean() ? "\"" + totalWeight() + "\"" : null,
                        token == null ? "\"token\":null" : token.publishingFields(),
                        scale);
    }

    private BigInteger totalWeight() {
        return electorate(Instant.now(), "").stream()
                .map(Map.Entry::getValue)
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    private String refusedChanges(JsonNode changes) {
        return IntStream.range(0, changes.size())
                .filter(i -> !refused.isEmpty() && changes.get(i).toString().contains(refused))
                .mapToObj("{\"index\":%d,\"why\":\"refused by the test\"}"::formatted)
                .collect(Collectors.joining(","));
    }

    private String settingsJson() {
        return "{\"version\":%d,\"sha256\":\"%s\",\"settings\":%s}"
                .formatted(settingsVersion, "0".repeat(64), settings);
    }

    String json() {
        return """
        {"id":"%s","slug":"%s","name":"%s","visibility":"%s","status":"ACTIVE","closedReason":%s,\
        "updatedAt":"%s",%s}\
        """
                .formatted(id, name(), name(), visibility, closedReason, FOUNDED_AT, scale);
    }

    Optional<String> member(UUID userId) {
        String key = userId.toString();
        return Optional.ofNullable(roles.get(key))
                .map(role ->
                        "{\"userId\":\"%s\",\"role\":\"%s\",\"weight\":\"%s\",\"joinedAt\":\"%s\"}"
                                .formatted(
                                        key,
                                        role,
                                        weightAt(key, Instant.now()),
                                        joinedAt.getOrDefault(userId, FOUNDED_AT)));
    }

    /**
     * The users with a weight at an instant, in the order of their ids and starting after {@code
     * after}.
     */
    List<Map.Entry<String, BigInteger>> electorate(Instant at, String after) {
        return weights.tailMap(after, false).keySet().stream()
                .map(user -> Map.entry(user, weightAt(user, at)))
                .filter(entry -> entry.getValue().signum() > 0)
                .toList();
    }

    private BigInteger weightAt(String user, Instant at) {
        NavigableMap<Instant, BigInteger> checkpoints = weights.get(user);
        Map.Entry<Instant, BigInteger> found =
                checkpoints == null ? null : checkpoints.floorEntry(at);
        return found == null ? BigInteger.ZERO : found.getValue();
    }
}
