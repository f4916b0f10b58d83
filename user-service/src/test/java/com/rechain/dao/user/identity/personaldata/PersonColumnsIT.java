package com.rechain.dao.user.identity.personaldata;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.test.stored.PersonColumns;
import com.rechain.dao.user.support.DelegatingMembers;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * People get what every table stores about them, and closing their account removes it. A new table
 * fails these tests until both are done, or until it is named here as an exception.
 */
@QuarkusTest
class PersonColumnsIT {
    /** Who decided something about another person or a space. */
    private static final Set<String> DECIDERS =
            Set.of(
                    "account_suspension.suspended_by",
                    "audit_entry.actor_id",
                    "change_entry.changed_by",
                    "join_request.decided_by",
                    "platform_operator.appointed_by",
                    "removal.lifted_by",
                    "removal.removed_by",
                    "space_settings.set_by",
                    "weight_checkpoint.set_by");

    /** Copies of a public chain, which do not depend on an account. */
    private static final Set<String> FROM_A_CHAIN =
            Set.of(
                    "token_address.holder_id",
                    "token_holding.delegate_id",
                    "token_holding.holder_id");

    private static final Set<String> NOT_IN_THE_ARCHIVE =
            Set.of(
                    // Suspended people cannot download anything. The audit log keeps the reason.
                    "account_suspension.account_id",
                    // A password is secret.
                    "credential.account_id",
                    // What others have delegated or written to whom is about them.
                    "delegation_part.delegate_id",
                    "invitation.invited_by");

    private static final Set<String> KEPT_AFTER_CLOSING =
            Set.of(
                    // A suspended account cannot be closed.
                    "account_suspension.account_id",
                    // Operators must be able to tell what was done. It is deleted after a time.
                    "audit_entry.account_id",
                    // Votes must be countable again.
                    "change_entry.account_id",
                    "delegation_part.delegate_id",
                    "delegation_part.delegator_id",
                    "delegation_set.delegator_id",
                    "membership.account_id",
                    "space.created_by",
                    "weight_checkpoint.account_id");

    BackingServices backing;
    @Inject Primary primary;

    @Test
    void theArchiveHasAllTablesWithDataOfAPerson() {
        DelegatingMembers members = DelegatingMembers.create();
        Person ada = members.ada();
        members.gives(ada, DelegatingMembers.SPACE, Map.of(members.ben(), 5_000))
                .then()
                .statusCode(200);

        primary.call(PersonColumns::of)
                .assertArchived(backing, ada.id(), DECIDERS, FROM_A_CHAIN, NOT_IN_THE_ARCHIVE);
    }

    @Test
    void closingAnAccountRemovesItsDataFromAllTables() {
        Person ada = Person.create();

        primary.call(PersonColumns::of)
                .assertRemoved(
                        ada.id(),
                        () -> ada.asks().delete("/api/v1/users/me").then().statusCode(204),
                        DECIDERS,
                        FROM_A_CHAIN,
                        KEPT_AFTER_CLOSING);
    }
}
