package com.rechain.dao.proposal.search;

import com.rechain.dao.proposal.proposal.state.ProposalStage;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.search.query.ListSort;
import com.rechain.dao.proposal.search.query.ProposalFilter;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The cache key of a common list: a first page with no filter but space, state and stage. */
record ListKey(
        @Nullable UUID spaceId,
        @Nullable ProposalState state,
        ListSort sort,
        @Nullable ProposalStage stage) {
    private static final String ALL = "ALL";

    static ListKey parse(String text) {
        String[] parts = text.split(" ", -1);
        return new ListKey(
                parts[0].equals(ALL) ? null : UUID.fromString(parts[0]),
                parts[1].equals(ALL) ? null : ProposalState.valueOf(parts[1]),
                ListSort.valueOf(parts[2]),
                parts.length > 3 ? ProposalStage.valueOf(parts[3]) : null);
    }

    ProposalFilter filter() {
        return new ProposalFilter(spaceId, state, stage, null, false, null, null, sort, 20, null);
    }

    /** Formats the key for {@link #parse}. */
    @Override
    public String toString() {
        return (spaceId == null ? ALL : spaceId.toString())
                + ' '
                + (state == null ? ALL : state.name())
                + ' '
                + sort.name()
                + (stage == null ? "" : " " + stage);
    }
}
