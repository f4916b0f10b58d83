package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.electorate.store.ElectorateBlock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The voters of one vote with their weights. One source serves one attempt to freeze them. */
public interface ElectorateSource {
    WeightScale scale();

    /** Writes all flows and voters to the sink, but not the invitees. */
    void copyTo(ElectorateSink sink);

    /** Adds the facts of this source to the electorate's record for the public log. */
    VoteRecord described(VoteRecord electorate);

    default List<FrozenInvitee> invitees() {
        return List.of();
    }

    /** The block that the weights are from; null if they are not from a chain. */
    default @Nullable ElectorateBlock block() {
        return null;
    }
}
