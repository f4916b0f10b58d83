package com.rechain.dao.voting.overview.personaldata;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.test.stored.PersonColumns;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * People get what every table stores about them. A new table fails these tests until it is in the
 * archive, or named here as an exception. Closing an account removes nothing here: votes must be
 * countable again.
 */
@QuarkusTest
@DisabledIfSystemProperty(
        named = "dao.backing",
        matches = "vitess",
        disabledReason = "another hook records the statements there")
class PersonColumnsIT {
    private static final Set<String> NOT_IN_THE_ARCHIVE =
            Set.of(
                    // Which ballots have lost weight, and to whom: the votes have the present
                    // weight.
                    "ballot_reweighting.overridden_by",
                    "ballot_reweighting.voter_id",
                    // The giver's archive has this ballot, and the holder's has the proxy.
                    "ballot.cast_by",
                    // Copies of the weights and delegations that user-service hands out.
                    "electorate_entry.voter_id",
                    "electorate_flow.overridden_by",
                    "electorate_flow.owner_id",
                    "electorate_flow.target_id",
                    "electorate_flow_via.via_id",
                    // Copies of the invitations that user-service hands out.
                    "electorate_invitee.invitation_id",
                    "electorate_invitee.invitee_id",
                    "electorate_invitee.voter_id",
                    "voter_space.voter_id",
                    // The archive of the vote has them, and the receipts their hashes.
                    "secret_ballot.voter_id",
                    "secret_credential.voter_id",
                    // All members see it with the trustees.
                    "trustee_group.named_by",
                    // All members see it with the result.
                    "sheet.entered_by",
                    "sheet.waived_by",
                    // All officers see them with the sheet.
                    "sheet.former_urn_by",
                    "sheet.urn_by",
                    "sheet_correction.changed_by",
                    "sheet_correction.entered_by",
                    "sheet_row.entered_by",
                    // An instance of the service, not a person.
                    "log_head.leader",
                    // A group of trustees, not a person.
                    "secret_election.group_id");

    BackingServices backing;
    @Inject Primary primary;

    private final UUID ada = UUID.randomUUID();

    @Test
    void theArchiveHasAllTablesWithDataOfAPerson() {
        primary.call(PersonColumns::of).assertArchived(backing, ada, NOT_IN_THE_ARCHIVE);
    }
}
