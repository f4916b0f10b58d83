package com.rechain.dao.platform.security;

import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The permissions of the link in a mail about a vote: read one proposal, and cast one's ballot on
 * it. The routes are listed one by one, so that an admin's link reads no more than a member's.
 *
 * @param resultOnly whether the vote is over. Mails with results get forwarded, so their link does
 *     not reveal the voter's ballot
 */
public record BallotGrant(UUID proposalId, boolean resultOnly) implements LinkGrant {
    public static final String SCOPE = "ballot";

    /** The value of {@code scope} once the vote is over. */
    public static final String RESULT_SCOPE = "result";

    public static final String PROPOSAL_CLAIM = "proposal";

    /** Allowed for every link: it signs file URLs, which needs the files' unguessable keys. */
    static final String FILES = "POST /api/v1/uploads/addresses";

    private static final Set<String> ROUTES =
            Set.of(
                    "GET ",
                    "GET /rules",
                    "GET /tally",
                    "GET /stream",
                    "GET /electorate",
                    "GET /electorate/{voter}",
                    "GET /electorate/{voter}/received",
                    "GET /ballot",
                    "GET /ballot/status",
                    "GET /ballot/credential",
                    "GET /secret",
                    "PUT /ballot",
                    "POST /ballot/preview");

    private static final Set<String> RESULT_ROUTES = Set.of("GET ", "GET /rules", "GET /result");

    /** The grant for an open vote. */
    public BallotGrant(UUID proposalId) {
        this(proposalId, false);
    }

    @Override
    public Map<String, Object> claims() {
        return Map.of(
                AccessTokenVerifier.SCOPE_CLAIM,
                resultOnly ? RESULT_SCOPE : SCOPE,
                PROPOSAL_CLAIM,
                proposalId.toString());
    }

    @Override
    public boolean covers(UUID voterId, String method, String requestPath) {
        String path = AccessScope.asRouted(requestPath);
        String proposal = "/api/v1/proposals/" + proposalId;
        if (!path.startsWith(proposal)) {
            return FILES.equals(method + " " + path);
        }
        String below = path.substring(proposal.length()).replace(voterId.toString(), "{voter}");
        return (resultOnly ? RESULT_ROUTES : ROUTES).contains(method + " " + below);
    }
}
