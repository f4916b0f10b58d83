package com.rechain.dao.user.spaces.members.joining;

/** What has become of a request to join. */
enum JoinRequestState {
    PENDING,
    ADMITTED,
    REFUSED,
    WITHDRAWN
}
