package com.rechain.dao.test.fake;

import com.rechain.dao.test.security.TestTokens;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** A fake of user-service with the routes that other services call. The data is in memory. */
public final class FakeUserService extends FakeService {
    private static final int MAX_PAGE = 5_000;

    private final Map<UUID, FakeSpace> spaces = new ConcurrentHashMap<>();
    private final Set<UUID> operators = ConcurrentHashMap.newKeySet();
    private final FakeFileUses files = new FakeFileUses(this);
    private final FakePeople people = new FakePeople(this);
    private final FakeAudits audits = new FakeAudits(this);
    private final FakeLinks links = new FakeLinks(this);
    private final FakeChainRoutes tokens = new FakeChainRoutes(this);
    private final List<UUID> endedSessions = new CopyOnWriteArrayList<>();

    private interface SpaceRoute {
        Object answer(FakeSpace space, FakeRequest request) throws IOException;
    }

    FakeUserService(String secret) {
        super("account", secret);
        on("GET /.well-known/jwks.json", _ -> TestTokens.jwks());
        on("GET /internal/v1/sessions/ended", _ -> endedSessions());
        on("GET /internal/v1/memberships", this::memberships);
        on("GET /internal/v1/operators/*", request -> operator(request.id(1)));
        onSpace("", (space, _) -> space.json());
        onSpace("/members/*", FakeUserService::member);
        onSpace("/electorate", FakeUserService::electorate);
        onSpace("/register", FakeSpace::register);
        on("POST /internal/v1/spaces/*/register/meetings/*", _ -> new Reply(204, ""));
        onSpace("/delegations", (space, _) -> space.delegations());
        onSpace(
                "/invitees/?([a-z]+|)",
                (space, request) -> space.invitations().answer(request.part(2)));
        onSpace("/publishing", (space, request) -> space.publishing(request.body()));
        onSpace("/executions/*", FakeUserService::execution);
    }

    public FakePeople people() {
        return people;
    }

    public FakeAudits audits() {
        return audits;
    }

    public FakeLinks links() {
        return links;
    }

    /** A new public space without members. */
    public FakeSpace aSpace() {
        return aSpace("PUBLIC");
    }

    public FakeSpace aSpace(String visibility) {
        FakeSpace space = new FakeSpace(UUID.randomUUID(), visibility);
        spaces.put(space.id(), space);
        return space;
    }

    /** Gives a space a new ERC-20 token without holders. */
    public FakeToken aToken(FakeSpace space) {
        FakeToken token = tokens.add();
        space.use(token);
        return token;
    }

    /** Makes a person an operator of the platform. */
    public void appointOperator(UUID userId) {
        operators.add(userId);
    }

    /** The files that people and spaces use as pictures. */
    public FakeFileUses files() {
        return files;
    }

    /** Ends a session, so that services refuse its access tokens. */
    public void endSession(UUID sessionId) {
        endedSessions.add(sessionId);
    }

    private void onSpace(String path, SpaceRoute route) {
        on(
                "[A-Z]+ /internal/v1/spaces/*" + path,
                request -> {
                    FakeSpace space = spaces.get(request.id(1));
                    return space == null
                            ? problem(404, "space-not-found")
                            : route.answer(space, request);
                });
    }

    private Object operator(UUID userId) {
        return operators.contains(userId) ? Map.of("userId", userId) : NOT_FOUND;
    }

    private String memberships(FakeRequest request) {
        UUID userId = UUID.fromString(request.query("userId", ""));
        return spaces.values().stream()
                .flatMap(space -> space.invitations().memberships(userId))
                .collect(Collectors.joining(",", "[", "]"));
    }

    private Object endedSessions() {
        return Map.of(
                "asOf", Instant.now().toString(), "keepSeconds", 600, "sessions", endedSessions);
    }

    private static Reply member(FakeSpace space, FakeRequest request) {
        return space.member(request.id(2))
                .map(json -> new Reply(200, json))
                .orElse(problem(404, "member-not-found"));
    }

    private static Object execution(FakeSpace space, FakeRequest request) {
        int status = space.order(request.part(2), request.body());
        return status == 200 ? Map.of("result", "It is done.") : problem(status, "refused");
    }

    private static Object electorate(FakeSpace space, FakeRequest request) {
        Instant at = Instant.parse(request.query("at", ""));
        if (!at.isBefore(Instant.now())) {
            return problem(409, "state-conflict");
        }
        int limit = Integer.parseInt(request.query("limit", Integer.toString(MAX_PAGE)));
        List<Map.Entry<String, BigInteger>> rest = space.electorate(at, request.query("after", ""));
        List<Map.Entry<String, BigInteger>> page = rest.subList(0, Math.min(limit, rest.size()));
        String next = page.size() == rest.size() ? "null" : "\"" + page.getLast().getKey() + "\"";
        String entries =
                page.stream()
                        .map(entry ->
                                "{\"userId\":\"%s\",\"weight\":\"%s\"}"
                                        .formatted(entry.getKey(), entry.getValue()))
                        .collect(Collectors.joining(","));
        return "{\"at\":\"%s\",\"entries\":[%s],\"next\":%s,%s}"
                .formatted(at, entries, next, space.scaleFields());
    }
}
