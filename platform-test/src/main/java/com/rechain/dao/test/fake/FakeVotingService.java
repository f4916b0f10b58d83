package com.rechain.dao.test.fake;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** A fake of voting-service that serves voters, turnouts and results from memory. */
public final class FakeVotingService extends FakeService {
    private final Map<String, Object> answers = new ConcurrentHashMap<>();
    private final Map<UUID, List<String>> voters = new ConcurrentHashMap<>();
    private final Set<String> represented = ConcurrentHashMap.newKeySet();

    FakeVotingService(String secret) {
        super("votes", secret);
        on("POST /internal/v1/meetings/*/(ballots)", request -> answerOr(request, List.of()));
        on("GET /internal/v1/meetings/*/(auditor-link)", request -> answerOr(request, NOT_FOUND));
        on(
                "GET /internal/v1/proposals/*/(result|turnout|voters)",
                request -> answerOr(request, NOT_FOUND));
        on(
                "GET /internal/v1/proposals/*/(missing-voters)",
                request -> answerOr(request, missingPage(request)));
        on(
                "POST /internal/v1/proposals/*/(missing-voters)",
                request -> answerOr(request, missingAmong(request)));
    }

    /** Sets the answer of a proposal's or a meeting's internal route, such as {@code result}. */
    public void answer(UUID proposalId, String route, String json) {
        answers.put(proposalId + route, json);
    }

    /** Sets the eligible voters of a proposal that have no ballot. */
    public void missingVoters(UUID proposalId, List<UUID> ids) {
        voters.put(proposalId, ids.stream().map(UUID::toString).sorted().toList());
    }

    /** Records that a delegate has voted for this person. */
    public void represented(UUID userId) {
        represented.add(userId.toString());
    }

    private Object answerOr(FakeRequest request, Object otherwise) {
        return answers.getOrDefault(request.part(1) + request.part(2), otherwise);
    }

    private Object missingAmong(FakeRequest request) throws IOException {
        return Map.of("voters", request.texts("ids").filter(missing(request)::contains).toList());
    }

    private Object missingPage(FakeRequest request) {
        List<String> rest = missing(request);
        int limit = Integer.parseInt(request.query("limit", ""));
        List<String> page = rest.subList(0, Math.min(limit, rest.size()));
        return JSON.createObjectNode()
                .putPOJO("voters", page)
                .put("next", page.size() == rest.size() ? null : page.getLast());
    }

    private List<String> missing(FakeRequest request) {
        boolean all = Boolean.parseBoolean(request.query("withRepresented", "false"));
        return voters.getOrDefault(request.id(1), List.of()).stream()
                .filter(id -> all || !represented.contains(id))
                .filter(id -> id.compareTo(request.query("after", "")) > 0)
                .toList();
    }
}
