package com.rechain.dao.voting.meeting.desk;

/**
 * The kinds of lines in a meeting's attendance log: check-in, check-out, start or end of a proxy.
 */
public enum JournalKind {
    IN,
    OUT,
    PROXY,
    PROXY_ENDED
}
