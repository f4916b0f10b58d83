package com.rechain.dao.voting.meeting.desk;

/** The kinds of journal lines in the API. */
public enum JournalKind {
    IN,
    OUT,
    PROXY,
    PROXY_ENDED
}
