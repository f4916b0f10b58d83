package com.rechain.dao.voting.overview.stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.cache.response.ResponseCacheFactory;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.casting.stored.BallotStatusReads;
import com.rechain.dao.voting.casting.stored.BallotStatusResource.BallotStatus;
import com.rechain.dao.voting.overview.myvotes.PendingVote;
import com.rechain.dao.voting.overview.myvotes.PendingVotes;
import com.rechain.dao.voting.overview.stream.connection.StreamEvent;
import io.vertx.core.buffer.Buffer;
import jakarta.enterprise.context.ApplicationScoped;
import org.jspecify.annotations.Nullable;

/** Starts a stream with the viewer's own voting status, which saves the page further requests. */
@ApplicationScoped
class ViewerStatusEvents {
    private static final int MAX_PENDING = 100;

    private final BallotStatusReads statuses;
    private final PendingVotes pending;
    private final ResponseCacheFactory json;

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Own(BallotStatus status, @Nullable Page<PendingVote> pending) {}

    ViewerStatusEvents(
            BallotStatusReads statuses, PendingVotes pending, ResponseCacheFactory json) {
        this.statuses = statuses;
        this.pending = pending;
        this.json = json;
    }

    /** Prepends the event named {@code mine} to the tally event {@code first}. */
    StreamEvent prependTo(StreamEvent first, Box box, Caller viewer, boolean withPending) {
        Own own =
                new Own(
                        statuses.find(box, viewer.userId()),
                        withPending ? pending.list(viewer.userId(), MAX_PENDING, null) : null);
        Buffer bytes =
                Buffer.buffer("event: mine\ndata: ")
                        .appendBytes(json.write(own))
                        .appendString("\n\n")
                        .appendBuffer(first.bytes());
        return new StreamEvent(first.id(), first.number(), first.version(), bytes, first.isLast());
    }
}
