package com.rechain.dao.voting.box.kind;

import com.rechain.dao.platform.domain.proposalservice.ProposalPublished;

/**
 * Ensures that a vote is published only after the log records that must precede it. Call it outside
 * a transaction.
 */
public interface PublicationOrder {
    /** Whether the vote was deleted before its event arrived, so that the event must be dropped. */
    boolean isDeleted(ProposalPublished published);

    /** Throws {@code unavailable} while an earlier record is missing from the log. */
    void beforePublishing(ProposalPublished published);
}
