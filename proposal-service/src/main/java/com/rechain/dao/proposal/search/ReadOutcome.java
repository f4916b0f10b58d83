package com.rechain.dao.proposal.search;

import com.rechain.dao.platform.cache.response.PreparedResponse;
import java.util.Optional;

/** The result of reading a proposal or a list. */
sealed interface ReadOutcome {
    /** A response that is the same for everyone, so shared caches may keep it. */
    record Shared(PreparedResponse response) implements ReadOutcome {}

    /** A response that is the same for all members of a private space. */
    record OfMembers(PreparedResponse response) implements ReadOutcome {}

    /** A response for this caller only. */
    record Personal(PreparedResponse response) implements ReadOutcome {}

    /** The proposal or space does not exist, or the caller may not see it. */
    record Hidden() implements ReadOutcome {}

    /** The caller's membership cannot be checked right now. */
    record Unknown() implements ReadOutcome {}

    /** The response, if every member of its space gets the same. */
    default Optional<PreparedResponse> forMembers() {
        return switch (this) {
            case Shared(PreparedResponse response) -> Optional.of(response);
            case OfMembers(PreparedResponse response) -> Optional.of(response);
            case Personal _, Hidden _, Unknown _ -> Optional.empty();
        };
    }
}
