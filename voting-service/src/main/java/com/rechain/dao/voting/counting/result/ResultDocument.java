package com.rechain.dao.voting.counting.result;

import com.rechain.dao.tally.record.CertifiedResult;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxStatus;

/**
 * Writes the canonical result. The same rules, electorate and ballots always give the same bytes,
 * so anyone can check it.
 */
public final class ResultDocument {
    private ResultDocument() {}

    public static CertifiedResult frame(Box box, BoxStatus row) {
        return new CertifiedResult(
                box.proposalId(),
                box.spaceId(),
                box.choices(),
                box.rules(),
                box.startsAt(),
                row.endsAt(),
                box.scheduledEnd());
    }
}
