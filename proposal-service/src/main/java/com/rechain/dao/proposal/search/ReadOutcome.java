package com.rechain.dao.proposal.search;

import com.rechain.dao.platform.cache.response.PreparedResponse;

/** The result of reading a proposal or a list. */
sealed interface ReadOutcome {
    /** A response that is the same for everyone, so shared caches may keep it. */
    record Shared(PreparedResponse response) implements ReadOutcome {}

    /** A response for this caller only. */
    record Personal(PreparedResponse response) implements ReadOutcome {}

    /** It does not exist, or the caller may not see it. */
    record Hidden() implements ReadOutcome {}

    /** It depends on a membership that cannot be checked now. */
    record Unknown() implements ReadOutcome {}
}
