package com.rechain.dao.gateway.ending;

/** The ways in which a caller ends a request, or fails to. */
enum CallerEnding {
    READS_ALL,
    LEAVES_AT_ONCE,
    LEAVES_IN_ITS_BODY,
    LEAVES_AFTER_THE_HEAD,
    /** By a TCP reset, or by closing the whole HTTP/2 connection. */
    DROPS_THE_CONNECTION,
    STALLS_IN_ITS_BODY,
    NEVER_READS;

    boolean sendsItsWholeBody() {
        return this != LEAVES_IN_ITS_BODY && this != STALLS_IN_ITS_BODY;
    }
}
