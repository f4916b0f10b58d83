package com.rechain.dao.gateway.proxy.upstream;

/** The result of the last readiness check of an instance. The names appear in metrics. */
public enum Readiness {
    /** Not checked yet. */
    UNKNOWN,
    READY,
    /** The instance responds but is starting, stopping, or has no database. */
    NOT_READY,
    /** The instance does not respond. */
    SILENT
}
