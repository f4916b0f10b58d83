package com.rechain.dao.user.shared.audit;

/** What an entry of the audit log records. */
public enum AuditKind {
    OPERATOR_APPOINTED,
    OPERATOR_DISMISSED,
    ACCOUNT_SUSPENDED,
    ACCOUNT_RESTORED,
    SPACE_CLOSED,
    SPACE_REOPENED,
    /** An operator has changed the limits of a space. */
    LIMITS_CHANGED,
    /** An operator has changed the placement of a space, or its official mark. */
    LISTING_CHANGED,
    /** The role of a space's member has changed. */
    ROLE_CHANGED
}
