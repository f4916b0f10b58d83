package com.rechain.dao.gateway.admission.auth;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.security.VerifiedToken;

/** The result of checking the credentials of a request. */
public sealed interface AuthVerdict {
    /** The request has none. The service decides what an anonymous caller may do. */
    record Anonymous() implements AuthVerdict {}

    /** The token is genuine and valid. */
    record Genuine(VerifiedToken token) implements AuthVerdict {}

    /** They are invalid, but the route needs none: the request is forwarded without them. */
    record Ignored() implements AuthVerdict {}

    /** They are invalid, and the caller gets {@code problem}. */
    record Refused(Problem problem) implements AuthVerdict {}
}
