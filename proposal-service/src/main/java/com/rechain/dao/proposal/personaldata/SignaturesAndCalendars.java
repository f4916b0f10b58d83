package com.rechain.dao.proposal.personaldata;

import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.time.Instant;
import java.util.UUID;

/** Exports the proposals that a person has signed, and their calendar subscriptions. */
@ApplicationScoped
class SignaturesAndCalendars implements PersonalData {
    private static final String SIGNATURES =
            """
            SELECT proposal_id, signed_at FROM proposal_signature
            WHERE user_id = ? AND proposal_id > ? ORDER BY proposal_id LIMIT 500\
            """;
    // The secret URL cannot be exported, because only its hash is stored.
    private static final String CALENDARS =
            """
            SELECT space_id, created_at FROM calendar_address
            WHERE user_id = ? AND space_id > ? ORDER BY space_id LIMIT 500\
            """;

    /** A signature under a proposal of another member. */
    record OwnSignature(UUID proposalId, Instant signedAt) {}

    /** A calendar with the votes of a space. */
    record OwnCalendar(UUID spaceId, Instant createdAt) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list("signatures", signatures(personId));
        document.list("calendars", calendars(personId));
    }

    private static PageQuery<OwnSignature> signatures(UUID personId) {
        return (connection, last) ->
                Sql.of(SIGNATURES, personId, last == null ? Ids.BEFORE_ALL : last.proposalId())
                        .list(
                                connection,
                                row ->
                                        new OwnSignature(
                                                Columns.id(row, "proposal_id"),
                                                Columns.instant(row, "signed_at")));
    }

    private static PageQuery<OwnCalendar> calendars(UUID personId) {
        return (connection, last) ->
                Sql.of(CALENDARS, personId, last == null ? Ids.BEFORE_ALL : last.spaceId())
                        .list(
                                connection,
                                row ->
                                        new OwnCalendar(
                                                Columns.id(row, "space_id"),
                                                Columns.instant(row, "created_at")));
    }
}
