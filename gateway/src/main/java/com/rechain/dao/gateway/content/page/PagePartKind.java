package com.rechain.dao.gateway.content.page;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The API responses ("parts") that the gateway combines into pages, with their URLs. */
enum PagePartKind {
    VOTES("votes", "/api/v1/users/me/vote-overview", ""),
    MEETINGS("meetings", "/api/v1/meetings?mine=true", ""),
    UNREAD("unread", "/api/v1/notifications?limit=1&unread=true", ""),

    /** {@link PagePart#facts}: the space's id and slug, and the caller's role (may be empty). */
    OVERVIEW("overview", "/api/v1/spaces/", "/overview"),

    /** {@link PagePart#facts}: the ids of the proposals that have a vote. */
    PROPOSALS("proposals", "/api/v1/proposals?spaceId=", "&sort=current"),

    SUMMARIES("summaries", "/api/v1/vote-summaries?id=", ""),

    /** {@link PagePart#facts}: the space's id and the proposal's state. */
    PROPOSAL("proposal", "/api/v1/proposals/", ""),

    COMMENTS("comments", "/api/v1/proposals/", "/comments?limit=50"),
    RESULT("result", "/api/v1/proposals/", "/result"),
    PEOPLE("people", "/api/v1/users?id=", "");

    static final ObjectMapper JSON = new ObjectMapper();

    private static final Set<String> WITHOUT_A_VOTE = Set.of("DRAFT", "SIGNING");

    private final String field;
    private final String uriPrefix;
    private final String uriSuffix;

    PagePartKind(String field, String uriPrefix, String uriSuffix) {
        this.field = field;
        this.uriPrefix = uriPrefix;
        this.uriSuffix = uriSuffix;
    }

    /** The part's field name in the page's JSON. */
    String field() {
        return field;
    }

    String uri(String key) {
        return uriPrefix + key + uriSuffix;
    }

    /** The key of a part that is requested with several ids. */
    static String keyOf(List<String> ids) {
        return String.join("&id=", ids);
    }

    PagePart read(byte[] json) throws IOException {
        return switch (this) {
            case VOTES, COMMENTS -> new PagePart(json, List.of(), authors(json));
            case PROPOSALS -> new PagePart(json, idsWithAVote(JSON.readTree(json)), authors(json));
            case PROPOSAL -> new PagePart(json, values(json, "/spaceId", "/state"), authors(json));
            case OVERVIEW ->
                    new PagePart(
                            json,
                            values(json, "/space/id", "/space/slug", "/membership/role"),
                            List.of());
            case MEETINGS, UNREAD, SUMMARIES, RESULT, PEOPLE ->
                    new PagePart(json, List.of(), List.of());
        };
    }

    private static List<String> values(byte[] json, String... pointers) throws IOException {
        JsonNode tree = JSON.readTree(json);
        return List.of(pointers).stream().map(pointer -> tree.at(pointer).asText("")).toList();
    }

    private static List<String> idsWithAVote(JsonNode list) {
        return list.path("items")
                .valueStream()
                .filter(item -> !WITHOUT_A_VOTE.contains(item.path("state").asText()))
                .map(item -> item.path("id").asText())
                .filter(PageAssembler::isId)
                .toList();
    }

    /** Collects all {@code authorId} values. Skips non-UUIDs: actions can hold any JSON. */
    private static List<String> authors(byte[] json) throws IOException {
        Set<String> ids = new LinkedHashSet<>();
        try (JsonParser parser = JSON.createParser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.VALUE_STRING && "authorId".equals(parser.currentName())) {
                    ids.add(parser.getText());
                }
            }
        }
        return ids.stream().filter(PageAssembler::isId).toList();
    }
}
