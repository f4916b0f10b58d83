package com.rechain.dao.perf.seed.rows;

import com.rechain.dao.perf.seed.layout.ElectoralRoll;
import com.rechain.dao.perf.seed.layout.SampleTexts;
import com.rechain.dao.perf.seed.layout.SeedLayout;
import com.rechain.dao.perf.seed.layout.SeededIds.Kind;
import com.rechain.dao.tally.power.Delegation;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/**
 * Writes the data of user-service: accounts, spaces, members, weights and delegations. All accounts
 * get the password hash in the SQL session variable {@code @secret}.
 */
public record UserRows(SeedLayout layout, RowSink sink) {
    /** These delegations start after the largest vote, so its electorate has none. */
    private static final Duration LATE = Duration.ofHours(1);

    private static final int LATE_DELEGATES = 200;

    /** Every 50th member of space 0 delegates. */
    private static final int MEMBERS_PER_DELEGATION = 50;

    public void write() throws SQLException {
        writeAccounts();
        writeSpaces();
        writeMembers();
        writeDelegations();
    }

    /** The handle of an account, also the local part of its email address. */
    static String handle(int account) {
        return "seed-%07d".formatted(account);
    }

    static String email(int account) {
        return handle(account) + "@seed.example";
    }

    public static String slug(int space) {
        return space == 0 ? "seed-all" : "seed-%05d".formatted(space);
    }

    static String name(int space) {
        return space == 0 ? "All members" : "Seeded space %,d".formatted(space);
    }

    private void writeAccounts() throws SQLException {
        Instant created = layout.joinedAt();
        try (RowWriter accounts =
                        new RowWriter(
                                sink,
                                "account",
                                "id, handle, display_name, email, email_key, email_verified_at, locale, time_zone, status, created_at, updated_at, version");
                RowWriter credentials =
                        new RowWriter(
                                        sink,
                                        "credential",
                                        "id, account_id, kind, issuer, subject, secret, created_at, updated_at, version")
                                .after(accounts)) {
            for (int i = 0; i < layout.size().users(); i++) {
                UUID id = layout.ids().account(i);
                accounts.row().id(id).text(handle(i)).text(SampleTexts.person(layout.random(), i));
                accounts.text(email(i)).text(email(i)).time(created).nullValue().nullValue();
                accounts.text("ACTIVE").time(created).time(created).number(0).end();
                credentials.row().id(layout.ids().of(Kind.CREDENTIAL, i)).id(id);
                credentials.text("PASSWORD").text("").text(id.toString()).expressions("@secret");
                credentials.time(created).time(created).number(0).end();
            }
        }
    }

    private void writeSpaces() throws SQLException {
        Instant founded = layout.joinedAt();
        try (RowWriter spaces =
                        new RowWriter(
                                sink,
                                "space",
                                "id, slug, name, about, visibility, status, created_by, created_at, updated_at, version");
                RowWriter rosters =
                        new RowWriter(sink, "roster", "space_id, settled_through").after(spaces)) {
            for (int space = 0; space < layout.spaceCount(); space++) {
                spaces.row().id(layout.ids().space(space)).text(slug(space)).text(name(space));
                spaces.text("A space for load tests.").text("PUBLIC").text("ACTIVE");
                spaces.id(layout.accountId(space, 0)).time(founded).time(founded).number(0).end();
                // Mark the roster as settled until now, since the seeded electorates include it.
                rosters.row().id(layout.ids().space(space)).time(layout.size().at()).end();
            }
        }
    }

    private void writeMembers() throws SQLException {
        Instant joined = layout.joinedAt();
        try (RowWriter memberships =
                        new RowWriter(
                                sink,
                                "membership",
                                "space_id, account_id, role, state, joined_at, updated_at");
                RowWriter checkpoints =
                        new RowWriter(
                                sink,
                                "weight_checkpoint",
                                "space_id, account_id, effective_at, weight, source, set_by")) {
            for (int space = 0; space < layout.spaceCount(); space++) {
                UUID spaceId = layout.ids().space(space);
                UUID owner = layout.accountId(space, 0);
                for (int member = 0; member < layout.members(space); member++) {
                    UUID account = layout.accountId(space, member);
                    memberships.row().id(spaceId).id(account);
                    memberships.text(member == 0 ? "OWNER" : "MEMBER").text("ACTIVE");
                    memberships.time(joined).time(joined).end();
                    checkpoints.row().id(spaceId).id(account).time(joined);
                    checkpoints.number(layout.weight(space, member)).text("IMPORTED");
                    checkpoints.id(owner).end();
                }
            }
        }
    }

    private void writeDelegations() throws SQLException {
        try (RowWriter sets =
                        new RowWriter(
                                sink,
                                "delegation_set",
                                "space_id, delegator_id, scope, effective_at, expires_at");
                RowWriter parts =
                        new RowWriter(
                                sink,
                                "delegation_part",
                                "space_id, delegator_id, scope, effective_at, delegate_id, basis_points")) {
            writeLateDelegations(sets, parts);
            for (int space = 1; space < layout.spaceCount(); space++) {
                Instant given = layout.joinedAt().plus(LATE);
                UUID spaceId = layout.ids().space(space);
                UUID last = null;
                for (Delegation edge : ElectoralRoll.delegations(layout, space)) {
                    if (!edge.delegatorId().equals(last)) {
                        writeSet(sets, spaceId, edge, given);
                    }
                    last = edge.delegatorId();
                    writePart(parts, spaceId, edge, given);
                }
            }
        }
    }

    private void writeLateDelegations(RowWriter sets, RowWriter parts) throws SQLException {
        Instant given = layout.size().at().minus(LATE);
        UUID spaceId = layout.ids().space(0);
        int users = layout.size().users();
        int delegates = Math.min(LATE_DELEGATES, users / 2);
        for (int i = delegates; i < users; i += MEMBERS_PER_DELEGATION) {
            UUID to = layout.ids().account(layout.random().below(delegates, i, 0));
            Delegation edge = ElectoralRoll.edge(layout.ids().account(i), to, Delegation.WHOLE);
            writeSet(sets, spaceId, edge, given);
            writePart(parts, spaceId, edge, given);
        }
    }

    private static void writeSet(RowWriter sets, UUID space, Delegation edge, Instant given)
            throws SQLException {
        sets.row().id(space).id(edge.delegatorId()).text(edge.scope().text());
        sets.time(given).nullValue().end();
    }

    private static void writePart(RowWriter parts, UUID space, Delegation edge, Instant given)
            throws SQLException {
        parts.row().id(space).id(edge.delegatorId()).text(edge.scope().text()).time(given);
        parts.id(edge.delegateId()).number(edge.basisPoints()).end();
    }
}
