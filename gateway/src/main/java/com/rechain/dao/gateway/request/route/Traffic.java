package com.rechain.dao.gateway.request.route;

/** The kind of requests on a route, which decides their limits. */
public enum Traffic {
    /** Small bodies and fast responses. */
    PLAIN,
    /** Large request bodies that take time to arrive and to process. */
    BULK,
    /** Files, which take minutes to arrive over a slow connection. */
    UPLOAD,
    /** Responses that last as long as the client is connected. */
    STREAM;

    /**
     * Whether the caller decides how long a request takes. Such requests have a limit of their own
     * at each instance, because their number says nothing about its load.
     */
    public boolean isPacedByCaller() {
        return this == UPLOAD || this == STREAM;
    }
}
