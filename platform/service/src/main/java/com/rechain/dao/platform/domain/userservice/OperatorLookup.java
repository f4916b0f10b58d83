package com.rechain.dao.platform.domain.userservice;

/** The result of asking user-service whether a person operates the platform. */
public enum OperatorLookup {
    OPERATOR,
    NO_OPERATOR,
    /** user-service gave no clear response. Callers must treat this as a no. */
    UNKNOWN
}
