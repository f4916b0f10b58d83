package com.rechain.dao.gateway.proxy.upstream;

/** The result of one attempt at an instance. The names appear in metrics. */
public enum AttemptResult {
    /** The instance responded, possibly with an error of its own. */
    ANSWERED(false),
    /** No connection could be opened, so nothing was sent. */
    UNREACHABLE(true),
    /** The connection broke, or the response was not valid HTTP. */
    BROKEN(true),
    /** A proxy in front of the service responded with 502, 503 or 504. */
    UNAVAILABLE(true),
    /** The instance did not respond in time. */
    SLOW(true),
    /** The caller disconnected before there was a result. */
    ABANDONED(false);

    private final boolean failure;

    AttemptResult(boolean failure) {
        this.failure = failure;
    }

    public boolean isFailure() {
        return failure;
    }
}
