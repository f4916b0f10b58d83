package com.rechain.dao.test.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A fake of proposal-service that serves proposals, comments and used files from memory. */
public final class FakeProposalService extends FakeService {
    /** The author of every proposal in a list of titles. A title is "Title of" and the id. */
    public static final String AUTHOR = "0198f6a2-7c00-7000-8000-00000000a001";

    private static final Map<String, Object> READABLE =
            Map.of("takenDown", false, "hidden", false, "reported", false, "mentions", List.of());

    private final Map<UUID, Object> publications = new ConcurrentHashMap<>();
    private final Map<UUID, Object> wordings = new ConcurrentHashMap<>();
    private final Map<String, JsonNode> votes = new ConcurrentSkipListMap<>();
    private final Map<String, List<Integer>> waiting = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Object>> comments = new ConcurrentHashMap<>();
    private final Map<String, Object> mutes = new ConcurrentHashMap<>();
    private final FakeFileUses files = new FakeFileUses(this);
    private final FakeMeetings meetings = new FakeMeetings(this);

    FakeProposalService(String secret) {
        super("proposals", secret);
        on(
                "GET /internal/v1/proposals/*/publication",
                request -> publications.getOrDefault(request.id(1), NOT_FOUND));
        on(
                "GET /internal/v1/proposals/*/publication/wording",
                request -> wordings.getOrDefault(request.id(1), NOT_FOUND));
        on(
                "GET /internal/v1/proposals/*/page",
                request ->
                        JSON.<ObjectNode>valueToTree(wordings.get(request.id(1)))
                                .deepCopy()
                                .put("authorId", UUID.randomUUID().toString()));
        on("GET /internal/v1/proposals/titles", FakeProposalService::titles);
        on(
                "GET /internal/v1/votes",
                request -> Map.of("votes", known(votes, request.queries("id"))));
        on("GET /internal/v1/votes/running", request -> Map.of("votes", running(request)));
        on("GET /internal/v1/votes/waiting-with-amounts", this::waiting);
        on(
                "POST /internal/v1/discussions/comments",
                request -> request.texts("ids").map(this::commentOf).toList());
        on("POST /internal/v1/discussions/mutes", request -> known(mutes, request.texts("ids")));
    }

    /** Publishes a proposal; {@code payload} is the payload of proposal.published.v1. */
    public void publish(UUID proposalId, String payload) {
        publications.put(proposalId, payload);
    }

    /** The payload with which a proposal was published. */
    public String publication(UUID proposalId) {
        return String.valueOf(publications.get(proposalId));
    }

    void unpublish(UUID proposalId) {
        publications.remove(proposalId);
    }

    /** Sets the wording of a proposal. Later changes of the object show in the answers. */
    public void wording(UUID proposalId, JsonNode wording) {
        wordings.put(proposalId, wording);
    }

    /** Adds a vote, and returns its mutable JSON; {@code startedAt} is null before the start. */
    public ObjectNode vote(
            UUID id,
            UUID spaceId,
            UUID authorId,
            String title,
            @Nullable Instant startedAt,
            Instant endsAt) {
        ObjectNode vote =
                JSON.createObjectNode()
                        .put("proposalId", id.toString())
                        .put("spaceId", spaceId.toString())
                        .put("authorId", authorId.toString())
                        .put("number", 3)
                        .put("title", title)
                        .put("startedAt", startedAt == null ? null : startedAt.toString())
                        .put("endsAt", endsAt.toString())
                        .putNull("concludedAt")
                        .putNull("canceledAt");
        votes.put(id.toString(), vote);
        return vote;
    }

    /** Adds a proposal that depends on the decimals of its space. */
    public void waitsWithAmounts(UUID spaceId, int number) {
        waiting.put(spaceId.toString(), List.of(number));
    }

    /** Sets fields of a comment, such as {@code hidden}. All other comments are readable. */
    public void comment(UUID commentId, Map<String, Object> fields) {
        comments.put(commentId.toString(), fields);
    }

    public void mute(UUID spaceId, UUID accountId) {
        mutes.put(accountId.toString(), Map.of("spaceId", spaceId, "accountId", accountId));
    }

    public FakeMeetings meetings() {
        return meetings;
    }

    /** The files that texts refer to. */
    public FakeFileUses files() {
        return files;
    }

    private static <T> List<T> known(Map<String, T> items, Stream<String> ids) {
        return ids.filter(items::containsKey).map(items::get).toList();
    }

    private static Object titles(FakeRequest request) {
        Map<String, String> titles = new HashMap<>();
        Map<String, String> authors = new HashMap<>();
        for (String id : request.queries("id").toList()) {
            titles.put(id, "Title of " + id);
            authors.put(id, AUTHOR);
        }
        return Map.of("titles", titles, "authors", authors);
    }

    private List<JsonNode> running(FakeRequest request) {
        return votes.entrySet().stream()
                .filter(vote -> vote.getKey().compareTo(request.query("after", "")) > 0)
                .map(Map.Entry::getValue)
                .filter(vote -> vote.hasNonNull("startedAt"))
                .limit(Long.parseLong(request.query("limit", "")))
                .toList();
    }

    private Object waiting(FakeRequest request) {
        return Map.of("numbers", waiting.getOrDefault(request.query("spaceId", ""), List.of()));
    }

    private Map<String, Object> commentOf(String id) {
        Map<String, Object> comment = new HashMap<>(READABLE);
        comment.put("id", id);
        comment.putAll(comments.getOrDefault(id, Map.of()));
        return comment;
    }
}
