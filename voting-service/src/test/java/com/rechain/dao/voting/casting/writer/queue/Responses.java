package com.rechain.dao.voting.casting.writer.queue;

import com.rechain.dao.voting.box.ballot.CastResponse;
import java.util.concurrent.TimeUnit;

/** Waits for the response to a queued ballot. */
final class Responses {
    private Responses() {}

    static CastResponse of(QueuedBallot cast) {
        return cast.response().orTimeout(10, TimeUnit.SECONDS).join();
    }
}
