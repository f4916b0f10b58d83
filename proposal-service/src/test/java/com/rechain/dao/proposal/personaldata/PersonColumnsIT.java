package com.rechain.dao.proposal.personaldata;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.domain.personaldata.AccountEventHandler;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.test.stored.PersonColumns;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * People get what every table stores about them, and closing their account removes it. A new table
 * fails these tests until both are done, or until it is named here as an exception.
 */
@QuarkusTest
class PersonColumnsIT {
    /** Who decided something about another person or a proposal. */
    private static final Set<String> DECIDERS =
            Set.of(
                    "closed_discussion.closed_by",
                    "comment.deleted_by",
                    "moderation_entry.moderator_id",
                    "muted_member.muted_by",
                    "proposal.canceled_by",
                    "proposal.vetoed_by",
                    "proposal_action.done_by");

    private static final Set<String> NOT_IN_THE_ARCHIVE =
            Set.of(
                    // The entry of the moderator says the same.
                    "muted_member.user_id",
                    // Only to lock: the proposals are there.
                    "proposal_author.author_id",
                    "proposal_version.editor_id");

    private static final Set<String> KEPT_AFTER_CLOSING =
            Set.of(
                    // What others can read stays, without a name.
                    "comment.author_id",
                    "comment_report.reporter_id",
                    "meeting_person.user_id",
                    "moderation_entry.user_id",
                    "proposal.author_id",
                    "proposal_author.author_id",
                    "proposal_signature.user_id",
                    "proposal_version.editor_id");

    BackingServices backing;
    @Inject Primary primary;
    @Inject AccountEventHandler events;

    private final UUID ada = UUID.randomUUID();

    @Test
    void theArchiveHasAllTablesWithDataOfAPerson() {
        primary.call(PersonColumns::of).assertArchived(backing, ada, DECIDERS, NOT_IN_THE_ARCHIVE);
    }

    @Test
    void closingAnAccountRemovesItsDataFromAllTables() {
        primary.call(PersonColumns::of)
                .assertRemoved(ada, this::closes, DECIDERS, KEPT_AFTER_CLOSING);
    }

    private void closes() {
        String closed = "{\"userId\":\"%s\",\"handle\":\"deleted-1\"}".formatted(ada);
        Event event =
                new Event(UUID.randomUUID(), "user.updated.v1", ada, Instant.EPOCH, null, closed);
        QuarkusTransaction.requiringNew().run(() -> events.handle(event));
    }
}
