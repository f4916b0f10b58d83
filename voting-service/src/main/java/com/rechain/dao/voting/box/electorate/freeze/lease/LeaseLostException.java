package com.rechain.dao.voting.box.electorate.freeze.lease;

import java.util.UUID;

/** The lease to freeze an electorate is lost, so the current transaction must roll back. */
public class LeaseLostException extends RuntimeException {
    public LeaseLostException(UUID proposalId) {
        super(
                "Stopped freezing the electorate of proposal %s: another instance has taken over, or the vote was canceled"
                        .formatted(proposalId));
    }
}
