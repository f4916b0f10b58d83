package com.rechain.dao.user.spaces.meeting.link;

import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Exports when a person first used their meeting links, and deletes the links when the account is
 * closed. Codes printed in postal letters stay, because the minutes count them.
 */
@ApplicationScoped
class MeetingLinkData implements PersonalData, AccountClosingStep {

    private static final String USES =
            """
            SELECT meeting_id, COUNT(code_hash), MIN(used_at) FROM meeting_link FORCE INDEX (ix_meeting_link_account_id)
            WHERE account_id = ? AND meeting_id > ? GROUP BY meeting_id ORDER BY meeting_id LIMIT 500\
            """;

    private final Primary primary;

    MeetingLinkData(Primary primary) {
        this.primary = primary;
    }

    /** A person's use of one meeting's links. {@code letters} counts the codes printed for them. */
    record Use(UUID meetingId, int letters, @Nullable Instant firstUsedAt) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list(
                "meetingLinks",
                PageQuery.byId(
                        USES,
                        personId,
                        Use::meetingId,
                        row ->
                                new Use(
                                        Columns.id(row, 1),
                                        row.getInt(2),
                                        Columns.instantOrNull(row, 3))));
    }

    @Override
    public void close(UUID accountId) {
        Sql.of("DELETE FROM meeting_link WHERE account_id = ? AND code_hash IS NULL", accountId)
                .update(primary);
    }
}
