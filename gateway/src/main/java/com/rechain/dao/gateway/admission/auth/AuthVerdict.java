package com.rechain.dao.gateway.admission.auth;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.security.VerifiedToken;

/** The result of checking the credentials of a request. */
public sealed interface AuthVerdict {
    /** The request has no credentials. The service decides what anonymous callers may do. */
    record Anonymous() implements AuthVerdict {}

    /** The token is genuine and valid. */
    record Genuine(VerifiedToken token) implements AuthVerdict {}

    /** The credentials are invalid, but the route needs none: forward without them. */
    record Ignored() implements AuthVerdict {}

    /** The credentials are invalid, and the caller gets {@code problem}. */
    record Refused(Problem problem) implements AuthVerdict {}
}
