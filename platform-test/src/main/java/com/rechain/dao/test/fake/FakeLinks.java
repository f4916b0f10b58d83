package com.rechain.dao.test.fake;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The links that {@link FakeUserService} gives out for mails, and the reports about these mails.
 */
public final class FakeLinks {
    private final Map<String, String> links = new ConcurrentHashMap<>();
    private final Map<String, Integer> linkStatuses = new ConcurrentHashMap<>();
    private final Map<String, List<Integer>> linkCalls = new ConcurrentHashMap<>();
    private final Set<String> withoutLink = ConcurrentHashMap.newKeySet();
    private final Map<String, List<String>> reports = new ConcurrentHashMap<>();

    FakeLinks(FakeService service) {
        service.on("POST /internal/v1/links", this::states);
        service.on("POST /internal/v1/ballot-links", this::ballotPaths);
        service.on("POST /internal/v1/meeting-links", this::meetingPaths);
        service.on("POST /internal/v1/invitation-mails", this::report);
    }

    public void link(UUID linkId, String state) {
        links.put(
                linkId.toString(),
                "{\"state\":\"%s\",\"path\":\"/links/token-%s\"}".formatted(state, linkId));
    }

    /** Adds an open link to an invitation. Without an account, {@code accountId} is null. */
    public void invitationLink(
            UUID linkId, UUID spaceId, @Nullable UUID accountId, UUID mailboxId) {
        links.put(
                linkId.toString(),
                """
                {"state":"OPEN","path":"/links/token-%s",\
                "invitee":{"spaceId":"%s","invitedBy":"%s","accountId":%s,"mailboxId":"%s"}}\
                """
                        .formatted(
                                linkId,
                                spaceId,
                                UUID.randomUUID(),
                                accountId == null ? "null" : "\"" + accountId + "\"",
                                mailboxId));
    }

    /** Adds an open link to sign in, with its code. */
    public void signInLink(UUID linkId, String code) {
        links.put(
                linkId.toString(),
                "{\"state\":\"OPEN\",\"path\":\"/links/token-%s\",\"code\":\"%s\"}"
                        .formatted(linkId, code));
    }

    /** Sets the status of requests for the ballot links of a proposal. At first it is 404. */
    public void setBallotLinksStatus(UUID proposalId, int status) {
        linkStatuses.put(proposalId.toString(), status);
    }

    /** Leaves this account out when ballot or meeting links are requested. */
    public void withoutBallotLink(UUID accountId) {
        withoutLink.add(accountId.toString());
    }

    /** The number of accounts in each request for the ballot links of a proposal. */
    public List<Integer> ballotLinkCalls(UUID proposalId) {
        return linkCalls.getOrDefault(proposalId.toString(), List.of());
    }

    /** The states that were reported about the mail with this link. */
    public List<String> reports(UUID linkId) {
        return reports.getOrDefault(linkId.toString(), List.of());
    }

    private String states(FakeRequest request) throws IOException {
        return request.texts("ids")
                .filter(links::containsKey)
                .map(id -> "\"%s\":%s".formatted(id, links.get(id)))
                .collect(Collectors.joining(",", "{\"links\":{", "}}"));
    }

    private Object ballotPaths(FakeRequest request) throws IOException {
        String proposalId = request.json().path("proposalId").asText();
        List<String> accounts = request.texts("accountIds").toList();
        linkCalls
                .computeIfAbsent(proposalId, _ -> new CopyOnWriteArrayList<>())
                .add(accounts.size());
        Map<String, String> paths = new HashMap<>();
        accounts.forEach(id -> paths.put(id, "/vote#" + proposalId + "-" + id));
        paths.keySet().removeAll(withoutLink);
        int status = linkStatuses.getOrDefault(proposalId, 404);
        return status == 200 ? Map.of("paths", paths) : FakeService.problem(status, "refused");
    }

    private Object meetingPaths(FakeRequest request) throws IOException {
        String page = "/m/" + request.json().path("meetingId").asText();
        return Map.of(
                "paths",
                request.texts("accountIds")
                        .distinct()
                        .filter(id -> !withoutLink.contains(id))
                        .collect(Collectors.toMap(id -> id, id -> page + "#token-" + id)));
    }

    private Object report(FakeRequest request) throws IOException {
        String state = request.json().path("state").asText();
        for (String link : request.texts("linkIds").toList()) {
            reports.computeIfAbsent(link, _ -> new CopyOnWriteArrayList<>()).add(state);
        }
        return new FakeService.Reply(204, "");
    }
}
