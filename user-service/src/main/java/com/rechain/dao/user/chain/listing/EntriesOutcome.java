package com.rechain.dao.user.chain.listing;

import com.rechain.dao.user.chain.BlockView;
import com.rechain.dao.user.chain.reading.WaitingFor;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The result of asking for a page of a vote's holders. */
sealed interface EntriesOutcome {
    /** A page of holders. It may be empty even if {@code next} points to another page. */
    record Listed(BlockView block, List<Listing.Entry> entries, @Nullable UUID next)
            implements EntriesOutcome {}

    /** The reading is not complete. */
    record Waiting(WaitingFor waitingFor) implements EntriesOutcome {}

    /** The balances do not add up to the supply. */
    record Mismatched() implements EntriesOutcome {}

    /** The rule lists more holders than a vote can have. */
    record TooMany() implements EntriesOutcome {}
}
