package com.rechain.dao.platform.security;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The permissions of the personal link to a meeting: take part in it as a member. The routes are
 * listed one by one, so that the chair's link does no more than a member's.
 *
 * <p>The token does not list the votes, because they are added while it is in use. So a service
 * must also check that {@link #proposalIn} belongs to the meeting.
 *
 * @param byLetter whether the user has typed or scanned the code from a letter
 * @param readOnly whether the meeting is over. The link then does not reveal the user's ballots
 */
public record MeetingGrant(UUID spaceId, UUID meetingId, boolean byLetter, boolean readOnly)
        implements LinkGrant {

    static final String SCOPE = "meeting";
    static final String RESULT_SCOPE = "meeting-result";
    static final String SPACE_CLAIM = "space";
    static final String MEETING_CLAIM = "meeting";
    static final String LETTER_CLAIM = "letter";

    private static final Pattern ID =
            Pattern.compile("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern PROPOSAL =
            Pattern.compile("/api/v1/proposals/(" + ID.pattern() + ")(/.*)?");

    /** Always allowed below the meeting's path. The "floor" is the meeting's live state. */
    private static final Set<String> RESULT_ROUTES =
            Set.of("GET ", "GET /calendar", "GET /floor", "GET /floor/me", "GET /floor/stream");

    /** The sources of the minutes. The archive is excluded, because it contains ballots. */
    private static final Set<String> MINUTES_ROUTES =
            Set.of("GET /floor/minutes", "GET /floor/journal", "GET /notice-delivery");

    private static final String TYPESETTING = "POST /api/v1/pdfs";

    private static final Set<String> WRITE_ROUTES =
            Set.of(
                    "PUT /floor/me/presence",
                    "DELETE /floor/me/presence",
                    "PUT /floor/me/proxy",
                    "DELETE /floor/me/proxy",
                    "POST /amendments",
                    "PUT /amendments/{id}",
                    "DELETE /amendments/{id}");

    /** The proposal that a request is about. */
    public static Optional<UUID> proposalIn(String requestPath) {
        Matcher path = PROPOSAL.matcher(AccessScope.asRouted(requestPath));
        return path.matches() ? Optional.of(UUID.fromString(path.group(1))) : Optional.empty();
    }

    @Override
    public Map<String, Object> claims() {
        return Map.of(
                AccessTokenVerifier.SCOPE_CLAIM,
                readOnly ? RESULT_SCOPE : SCOPE,
                SPACE_CLAIM,
                spaceId.toString(),
                MEETING_CLAIM,
                meetingId.toString(),
                LETTER_CLAIM,
                byLetter);
    }

    @Override
    public boolean covers(UUID voterId, String method, String requestPath) {
        UUID proposalId = proposalIn(requestPath).orElse(null);
        if (proposalId != null) {
            return new BallotGrant(proposalId, readOnly).covers(voterId, method, requestPath)
                    || new BallotGrant(proposalId, true).covers(voterId, method, requestPath);
        }
        String path = AccessScope.asRouted(requestPath);
        String meeting = "/api/v1/meetings/" + meetingId;
        if (path.startsWith(meeting)) {
            String route =
                    method + " " + ID.matcher(path.substring(meeting.length())).replaceAll("{id}");
            return RESULT_ROUTES.contains(route)
                    || MINUTES_ROUTES.contains(route)
                    || (!readOnly && WRITE_ROUTES.contains(route));
        }
        // The member list is allowed, so that a member can choose a proxy holder.
        String request = method + " " + path;
        return request.equals(BallotGrant.FILES)
                || request.equals(TYPESETTING)
                || (!readOnly && request.equals("GET /api/v1/spaces/" + spaceId + "/members"));
    }
}
