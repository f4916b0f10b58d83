package com.rechain.dao.voting.box.electorate.freeze;

import java.util.UUID;

/** The lease to freeze an electorate is lost, so the transaction at hand must be rolled back. */
class LeaseLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LeaseLostException(UUID proposalId) {
        super(
                "Stopped freezing the electorate of proposal %s: another instance has taken over, or the vote was canceled"
                        .formatted(proposalId));
    }
}
