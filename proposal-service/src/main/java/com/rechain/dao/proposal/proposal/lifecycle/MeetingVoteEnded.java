package com.rechain.dao.proposal.proposal.lifecycle;

import com.rechain.dao.proposal.proposal.Cancellation;
import com.rechain.dao.proposal.proposal.content.Wording;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A vote of a meeting has ended. Fired inside this process, in a transaction, and possibly twice.
 */
public record MeetingVoteEnded(UUID meetingId, UUID proposalId, End end) {

    /** How it has ended. */
    public sealed interface End {}

    /**
     * It has a result.
     *
     * @param secondRound the wording, with complete rules, that the result calls for
     */
    public record Decided(String outcome, List<String> winners, @Nullable Wording secondRound)
            implements End {}

    /** It has a result, but no ballot. */
    public record Empty(String outcome) implements End {}

    /** It has no result. */
    public record Canceled(Cancellation cancellation) implements End {}
}
