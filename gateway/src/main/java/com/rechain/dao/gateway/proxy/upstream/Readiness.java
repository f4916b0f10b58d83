package com.rechain.dao.gateway.proxy.upstream;

/** The result of the last readiness check of an instance. The names appear in metrics. */
public enum Readiness {
    /** Not checked yet. */
    UNKNOWN,
    READY,
    /** It responds but is not ready: it is starting, stopping, or has no database. */
    NOT_READY,
    /** It does not respond. */
    SILENT
}
