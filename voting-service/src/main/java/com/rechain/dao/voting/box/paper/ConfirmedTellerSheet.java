package com.rechain.dao.voting.box.paper;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.log.store.LogRecordRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The tellers' confirmed record (sheet) of paper ballots, as it is in the public log. Counting
 * reads only this, so paper ballots cannot count without being logged.
 *
 * @param urn the totals if the ballots are anonymous; null if each voter's choice is listed
 * @param cast the number and weight of the sheet's ballots
 */
public record ConfirmedTellerSheet(JsonNode fields, @Nullable Urn urn, Count cast) {

    // Finds paper ballots by their time: all other ballots were cast before the vote ended.
    private static final String CAST =
            "SELECT COALESCE(SUM(weight), 0), COUNT(*) FROM ballot WHERE proposal_id = ? AND cast_at = ? AND weight > 0";

    /** The confirmed sheet, if any. Runs no query unless the rules allow paper. */
    public static Optional<ConfirmedTellerSheet> find(Connection connection, Box box)
            throws SQLException {
        Optional<String> logged =
                box.rules().allowsPaper()
                        ? LogRecordRows.document(
                                connection, box.proposalId(), VoteRecord.Kind.PAPER)
                        : Optional.empty();
        if (logged.isEmpty()) {
            return Optional.empty();
        }
        JsonNode fields = StrictJson.parse(logged.get()).orElseThrow();
        Urn urn = MeetingRecords.urnOf(logged.get()).orElse(null);
        return Sql.of(CAST, box.proposalId(), Instant.parse(fields.path("at").asText()))
                .first(
                        connection,
                        row ->
                                new ConfirmedTellerSheet(
                                        fields,
                                        urn,
                                        new Count(Columns.number(row, 1), row.getLong(2))));
    }

    /** The vote's sheet as results show it; null if none is confirmed. */
    public static @Nullable PaperCount count(Connection connection, Box box) throws SQLException {
        return find(connection, box).map(ConfirmedTellerSheet::view).orElse(null);
    }

    /** The voters whose ballot comes from this sheet. */
    public List<UUID> voters() {
        return ids("voters");
    }

    public UUID confirmedBy() {
        return id(fields.path("confirmedBy"));
    }

    public PaperCount view() {
        return new PaperCount(
                PaperCount.PaperWay.valueOf(fields.path("way").asText()),
                UrnTotals.of(urn),
                id(fields.path("enteredBy")),
                confirmedBy(),
                Instant.parse(fields.path("at").asText()),
                cast.ballots(),
                cast.weight().toString(),
                ids("setAside"));
    }

    private List<UUID> ids(String field) {
        return fields.path(field).valueStream().map(ConfirmedTellerSheet::id).toList();
    }

    private static UUID id(JsonNode text) {
        return UUID.fromString(text.asText());
    }
}
