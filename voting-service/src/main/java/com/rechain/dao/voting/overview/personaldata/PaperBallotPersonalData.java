package com.rechain.dao.voting.overview.personaldata;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Exports the paper ballots that tellers entered in a person's name, even if they did not count.
 */
@ApplicationScoped
class PaperBallotPersonalData implements PersonalData {

    private static final String ROWS_OF_PERSON =
            "SELECT proposal_id, choice FROM sheet_row WHERE voter_id = ? AND proposal_id > ? ORDER BY proposal_id LIMIT 100";

    private static final String CORRECTED =
            """
            SELECT proposal_id, choice, entered_by FROM sheet_correction
            WHERE voter_id = ? AND proposal_id >= ? AND (proposal_id > ? OR entered_by > ?) ORDER BY proposal_id, entered_by LIMIT 100\
            """;

    /** A row that an officer has since changed or removed. */
    record CorrectedEntry(UUID proposalId, @JsonRawValue @Nullable String choice, UUID enteredBy) {}

    /** A paper ballot. It has no choice if the tellers entered only totals. */
    record SheetEntry(UUID proposalId, @JsonRawValue @Nullable String choice) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        PageQuery<SheetEntry> all =
                (connection, last) ->
                        Sql.of(ROWS_OF_PERSON)
                                .with(personId, last == null ? Ids.BEFORE_ALL : last.proposalId())
                                .list(
                                        connection,
                                        row ->
                                                new SheetEntry(
                                                        Columns.id(row, 1), row.getString(2)));
        document.list("paperBallots", all);
        document.list("correctedPaperBallots", corrected(personId));
    }

    private static PageQuery<CorrectedEntry> corrected(UUID personId) {
        return (connection, last) -> {
            UUID from = last == null ? Ids.BEFORE_ALL : last.proposalId();
            return Sql.of(CORRECTED)
                    .with(personId, from, from, last == null ? Ids.BEFORE_ALL : last.enteredBy())
                    .list(
                            connection,
                            row ->
                                    new CorrectedEntry(
                                            Columns.id(row, 1),
                                            row.getString(2),
                                            Columns.id(row, 3)));
        };
    }
}
