package com.rechain.dao.user.spaces.voting.electorate.invitee;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightScaleRows;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteeLookup;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteeLookup.InviteeAccount;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Finds the people who had an open personal invitation to a space at an instant, each once. */
final class OpenInvitations {
    // Includes invitations accepted or replaced since the instant: they were open then, and their
    // invitee was not yet a member.
    private static final String OPEN =
            """
            SELECT id, address, mailbox, weight, sent_at,
                IF(state = 'ACCEPTED', answered_by, account_id) AS person_id
            FROM invitation FORCE INDEX (ix_invitation_space_id_state_expires_at)
            WHERE space_id = ? AND state IN ('PENDING', 'ACCEPTED', 'REVOKED') AND expires_at > ?
                AND kind <> 'LINK' AND created_at <= ? AND (state = 'PENDING' OR answered_at > ?)
                AND (state <> 'REVOKED' OR end_reason = 'REPLACED')
            ORDER BY id DESC\
            """;

    private OpenInvitations() {}

    private record Row(
            UUID id,
            @Nullable UUID accountId,
            @Nullable PersonReference address,
            @Nullable String mailbox,
            @Nullable Weight weight,
            Instant sentAt) {}

    /** The invitees at {@code at}, without members and without people who cannot accept. */
    static List<EligibleInvitee> at(Connection connection, UUID spaceId, Instant at)
            throws SQLException {
        List<Row> rows = Sql.of(OPEN, spaceId, at, at, at).list(connection, OpenInvitations::row);
        Map<UUID, UUID> accounts = accounts(connection, spaceId, rows);
        Map<UUID, MembershipHistory> known =
                MembershipHistory.findAll(connection, spaceId, Set.copyOf(accounts.values()));
        Weight defaultWeight = WeightLedger.defaultWeight(connection, spaceId);
        int decimals = WeightScaleRows.current(connection, spaceId).decimals();

        Map<Object, List<Row>> byPerson = new LinkedHashMap<>();
        for (Row row : rows) {
            UUID account = accounts.get(row.id());
            MembershipHistory history = known.get(account);
            if (history == null || history.isInviteeAt(at, row.sentAt())) {
                Object person = account == null ? Objects.requireNonNull(row.mailbox()) : account;
                byPerson.computeIfAbsent(person, _ -> new ArrayList<>()).add(row);
            }
        }
        return byPerson.values().stream()
                .map(own ->
                        invitee(
                                own,
                                known.get(accounts.get(own.getFirst().id())),
                                defaultWeight,
                                decimals))
                .toList();
    }

    private static EligibleInvitee invitee(
            List<Row> invitations,
            @Nullable MembershipHistory history,
            Weight defaultWeight,
            int decimals) {
        Weight given =
                history != null && history.returnsWithoutWeight() ? Weight.ZERO : defaultWeight;
        return new EligibleInvitee(
                invitations.stream().map(Row::id).toList(),
                Objects.requireNonNullElse(invitations.getFirst().weight(), given),
                decimals);
    }

    /** Maps invitation ids to accounts: the invited one, or the owner of the confirmed email. */
    private static Map<UUID, UUID> accounts(Connection connection, UUID spaceId, List<Row> rows)
            throws SQLException {
        List<PersonReference> addresses =
                rows.stream().map(Row::address).filter(Objects::nonNull).toList();
        Map<PersonReference, InviteeAccount> accountsByEmail =
                InviteeLookup.find(connection, spaceId, addresses);
        Map<UUID, UUID> accounts = new HashMap<>();
        for (Row row : rows) {
            InviteeAccount holder = accountsByEmail.get(row.address());
            if (row.accountId() != null) {
                accounts.put(row.id(), row.accountId());
            } else if (holder != null) {
                accounts.put(row.id(), holder.accountId());
            }
        }
        return accounts;
    }

    private static Row row(ResultSet row) throws SQLException {
        String address = row.getString("address");
        return new Row(
                Columns.id(row, "id"),
                Columns.idOrNull(row, "person_id"),
                address == null
                        ? null
                        : PersonReference.parse(PersonReference.Kind.EMAIL, address).orElse(null),
                row.getString("mailbox"),
                row.getBigDecimal("weight") == null ? null : WeightLedger.weight(row),
                Columns.instant(row, "sent_at"));
    }
}
