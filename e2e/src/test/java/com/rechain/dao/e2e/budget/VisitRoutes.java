package com.rechain.dao.e2e.budget;

import java.util.List;
import java.util.Map;

/** The routes that a member's visit requests, grouped by their kind of budget. */
final class VisitRoutes {
    static final String STREAM = "GET /api/v1/proposals/{proposal}/stream?status=true&pending=true";

    static final String MEETINGS = "GET /api/v1/meetings?mine=true";

    static final List<String> SHARED =
            List.of(
                    "GET /api/v1/spaces/{slug}/overview",
                    "GET /api/v1/spaces/{space}/overview",
                    "GET /api/v1/proposals?spaceId={space}&sort=current",
                    "GET /api/v1/proposals/{proposal}",
                    "GET /api/v1/proposals/{proposal}/comments?limit=50",
                    "GET /api/v1/proposals/{proposal}/result",
                    "GET /api/v1/vote-summaries?{votes}",
                    "GET /api/v1/users?{people}");

    /** Each route with the most statements that it may cause. */
    static final Map<String, Integer> PERSONAL =
            Map.of(
                    "GET /api/v1/proposals/{proposal}/ballot/status",
                    1,
                    "GET /api/v1/users/me/pending-votes?limit=100",
                    1,
                    "GET /api/v1/notifications?limit=1&unread=true",
                    1,
                    "GET /api/v1/users/me/spaces",
                    1,
                    "GET /api/v1/users/me/vote-overview",
                    1);

    static final List<String> OTHERS =
            List.of(
                    STREAM,
                    MEETINGS,
                    "PUT /api/v1/proposals/{proposal}/ballot",
                    "POST /api/v1/proposals/{proposal}/comments",
                    "POST /api/v1/auth/refresh");

    private VisitRoutes() {}
}
