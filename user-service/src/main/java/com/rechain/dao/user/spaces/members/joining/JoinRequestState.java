package com.rechain.dao.user.spaces.members.joining;

/** The state of a request to join. */
enum JoinRequestState {
    PENDING,
    ADMITTED,
    REFUSED,
    WITHDRAWN
}
