package com.rechain.dao.notification.facts.recipient;

import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.kind.VoteKind;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Lists the people to notify about a vote, page by page. Throws if a service is down. */
public interface Audience {
    boolean appliesTo(VoteKind kind);

    RecipientPage all(KnownProposal proposal, @Nullable UUID after, int limit);

    /** Eligible voters who have not voted and are not represented by a delegate's ballot. */
    RecipientPage missingVoters(KnownProposal proposal, @Nullable UUID after, int limit);

    /**
     * Like {@link #missingVoters}, but always fails with 404 or 409 until the electorate is frozen.
     */
    default RecipientPage missingOnceFrozen(
            KnownProposal proposal, @Nullable UUID after, int limit) {
        return missingVoters(proposal, after, limit);
    }
}
