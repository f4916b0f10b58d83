package com.rechain.dao.platform.security;

import java.util.Map;
import java.util.UUID;

/** The requests allowed to the user of a personal link to a vote or a meeting. */
public sealed interface LinkGrant permits BallotGrant, MeetingGrant {

    /** Whether the link's user may send this request. */
    boolean covers(UUID voterId, String method, String requestPath);

    /** The claims that stand for this grant in an access token. */
    Map<String, Object> claims();
}
