package com.rechain.dao.proposal.personaldata;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.ProposalRows;
import com.rechain.dao.proposal.proposal.api.ProposalView;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;

/** Exports a person's proposals and drafts with all their versions, first in the data export. */
@Priority(1)
@ApplicationScoped
class AuthoredProposals implements PersonalData {
    // The subquery pages on the index alone. Pages are small, because wordings can be long.
    private static final String PROPOSALS =
            """
            SELECT p.* FROM proposal p JOIN (
                SELECT id FROM proposal WHERE author_id = ? AND id > ? ORDER BY id LIMIT 20) page ON page.id = p.id
            ORDER BY p.id\
            """;
    private static final String WORDINGS =
            """
            SELECT revision, edited_at, content FROM proposal_version
            WHERE proposal_id = ? AND revision > ? ORDER BY revision LIMIT 20\
            """;

    private final Clock clock;

    AuthoredProposals(Clock clock) {
        this.clock = clock;
    }

    /** One version of a proposal's content. */
    record OwnWording(int revision, Instant editedAt, @JsonRawValue String content) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        Instant now = clock.instant();
        document.list(
                "proposals",
                PageQuery.byId(PROPOSALS, personId, ProposalRow::id, ProposalRows::read),
                (proposal, entry) -> {
                    entry.fields(ProposalView.of(proposal, now));
                    entry.list("versions", wordings(proposal.id()));
                });
    }

    private static PageQuery<OwnWording> wordings(UUID proposalId) {
        return (connection, last) ->
                Sql.of(WORDINGS, proposalId, last == null ? 0 : last.revision())
                        .list(
                                connection,
                                row ->
                                        new OwnWording(
                                                row.getInt("revision"),
                                                Columns.instant(row, "edited_at"),
                                                row.getString("content")));
    }
}
