package com.rechain.dao.voting.casting;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Authorizes the sender of a ballot and then stores the ballot, for one kind of vote. */
public interface BallotAuthorization {
    /**
     * Authorizes a ballot and stores it through {@link BallotService}. Never blocks.
     *
     * @param sender null if the request has no access token
     * @param idempotencyKey the request's idempotency key, if it has one
     */
    CompletionStage<SubmitOutcome> submit(
            Box box,
            @Nullable Caller sender,
            BallotRequest request,
            @Nullable String idempotencyKey);

    /** Whether the voter must first check in at the meeting. Used by previews; may block. */
    default boolean mustCheckIn(SubmittedBallot cast) {
        return false;
    }
}
