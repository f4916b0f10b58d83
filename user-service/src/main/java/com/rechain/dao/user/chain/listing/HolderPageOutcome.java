package com.rechain.dao.user.chain.listing;

import com.rechain.dao.user.chain.BlockView;
import com.rechain.dao.user.chain.reading.WaitingFor;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The result of requesting a page of the token holders who may vote on a proposal. */
sealed interface HolderPageOutcome {
    /** A page of holders. It may be empty even if {@code next} points to another page. */
    record Listed(BlockView block, List<TokenHolderListing.Entry> entries, @Nullable UUID next)
            implements HolderPageOutcome {}

    /** The balances are not completely read from the chain yet. */
    record Waiting(WaitingFor waitingFor) implements HolderPageOutcome {}

    /** The balances do not add up to the supply. */
    record Mismatched() implements HolderPageOutcome {}

    /** The space's token rule gives a vote to more holders than the platform supports. */
    record TooMany() implements HolderPageOutcome {}
}
