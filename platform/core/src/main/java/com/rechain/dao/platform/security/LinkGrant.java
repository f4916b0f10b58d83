package com.rechain.dao.platform.security;

import java.util.Map;
import java.util.UUID;

/** The requests that the holder of a personal link may send. */
public sealed interface LinkGrant permits BallotGrant, MeetingGrant {

    /** Whether the holder may send a request. */
    boolean covers(UUID voterId, String method, String requestPath);

    /** The claims that stand for this grant in an access token. */
    Map<String, Object> claims();
}
