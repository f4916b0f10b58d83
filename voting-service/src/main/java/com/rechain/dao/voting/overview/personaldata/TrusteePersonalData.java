package com.rechain.dao.voting.overview.personaldata;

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

/** Exports the groups of trustees (key holders for secret votes) that a person is or was in. */
@ApplicationScoped
class TrusteePersonalData implements PersonalData {
    private static final String GROUPS_OF_PERSON =
            """
            SELECT trustee.space_id, trustee.group_id, named.state, named.named_at
            FROM trustee STRAIGHT_JOIN trustee_group named ON named.space_id = trustee.space_id AND named.id = trustee.group_id
            WHERE trustee.user_id = ? AND trustee.group_id > ? ORDER BY trustee.group_id LIMIT 100\
            """;

    /** A seat among the trustees of a space. */
    record Trusteeship(UUID spaceId, UUID groupId, String state, Instant namedAt) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        PageQuery<Trusteeship> all =
                (connection, last) ->
                        Sql.of(GROUPS_OF_PERSON)
                                .with(personId, last == null ? Ids.BEFORE_ALL : last.groupId())
                                .list(
                                        connection,
                                        row ->
                                                new Trusteeship(
                                                        Columns.id(row, 1),
                                                        Columns.id(row, 2),
                                                        row.getString(3),
                                                        Columns.instant(row, 4)));
        document.list("trusteeships", all);
    }
}
