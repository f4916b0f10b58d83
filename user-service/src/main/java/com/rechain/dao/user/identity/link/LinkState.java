package com.rechain.dao.user.identity.link;

/** Whether a link in a mail can still be used. */
public enum LinkState {
    OPEN,
    USED,
    EXPIRED,
    REVOKED
}
