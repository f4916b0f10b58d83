package com.rechain.dao.user.spaces.core.changelog;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Writes the change log of spaces. Entries are never changed or deleted. */
@ApplicationScoped
public class ChangeLog {
    private static final String INSERT =
            """
            INSERT INTO change_entry
                (space_id, changed_at, id, kind, account_id, changed_by, proposal_id, value_before, value_after)
            VALUES \
            """;
    private static final int BATCH = 1_000;

    private final Primary primary;

    ChangeLog(Primary primary) {
        this.primary = primary;
    }

    /** The person or proposal that makes a change, and the time of the change. */
    public record Author(@Nullable UUID userId, @Nullable UUID proposalId, Instant at) {
        public static Author person(UUID id, Instant at) {
            return new Author(id, null, at);
        }

        public static Author proposal(UUID id, Instant at) {
            return new Author(null, id, at);
        }
    }

    /** Adds the changes to the current transaction, except those that leave a value as it was. */
    @Transactional(TxType.MANDATORY)
    public void add(UUID spaceId, Author author, List<LoggedChange> changes) {
        changes.stream()
                .filter(change -> !change.after().equals(change.before()))
                .gather(Gatherers.windowFixed(BATCH))
                .forEach(batch -> insert(spaceId, author, batch).update(primary));
    }

    private static Sql insert(UUID spaceId, Author author, List<LoggedChange> changes) {
        Sql insert = Sql.of(INSERT);
        String separator = "";
        for (LoggedChange change : changes) {
            insert.add(separator + Sql.marks(9), spaceId, author.at(), Ids.next(), change.kind())
                    .with(change.accountId(), author.userId(), author.proposalId())
                    .with(Objects.toString(change.before(), null), change.after().toString());
            separator = ", ";
        }
        return insert;
    }
}
