package com.rechain.dao.voting.box.kind;

/**
 * The queues of electorates to freeze. Reading token holders can take minutes, so votes of members
 * have their own queue.
 */
public enum FreezeQueue {
    MEMBERS,
    HOLDERS
}
