package com.rechain.dao.user.spaces.members.standing;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** Reads whether accounts are members, invited, asking to join or banned, from the primary. */
@ApplicationScoped
class AccountStandingLookup {
    private static final String NOT_PRIVATE =
            "SELECT id FROM space WHERE visibility <> 'PRIVATE' AND id IN ";
    private static final String MEMBERSHIPS =
            "SELECT space_id, account_id, role, state, exclusion FROM membership";
    private static final String REQUESTS =
            "SELECT space_id, account_id FROM join_request JOIN account a ON a.id = account_id";
    // A request ends when the person joins in another way or is banned.
    private static final String OPEN_REQUEST =
            """
            state = 'PENDING' AND a.status = 'ACTIVE' AND NOT EXISTS (SELECT 1 FROM membership m
                WHERE m.space_id = join_request.space_id AND m.account_id = a.id AND m.updated_at > asked_at)\
            """;
    private static final String INVITATIONS = "SELECT space_id, account_id FROM invitation";

    private final Primary primary;
    private final Clock clock;

    AccountStandingLookup(Primary primary, Clock clock) {
        this.primary = primary;
        this.clock = clock;
    }

    private record MemberRow(AccountInSpace who, SpaceRole role, MembershipState state) {}

    List<StandingView> findAll(List<AccountInSpace> asked) {
        return primary.call(connection -> {
            List<StandingView> standings = new ArrayList<>();
            Set<AccountInSpace> outsiders = new HashSet<>(asked);
            Set<AccountInSpace> banned = new HashSet<>();
            for (MemberRow row :
                    filterByPeople(Sql.of(MEMBERSHIPS), asked)
                            .list(connection, AccountStandingLookup::member)) {
                AccountInSpace who = row.who();
                if (row.state() == MembershipState.BANNED) {
                    banned.add(who);
                } else if (row.state() == MembershipState.ACTIVE && outsiders.remove(who)) {
                    standings.add(
                            new StandingView(
                                    who.spaceId(),
                                    who.accountId(),
                                    row.role(),
                                    false,
                                    true,
                                    false,
                                    false));
                }
            }
            if (!outsiders.isEmpty()) {
                standings.addAll(ofOutsiders(connection, outsiders, banned));
            }
            return standings;
        });
    }

    private List<StandingView> ofOutsiders(
            Connection connection, Set<AccountInSpace> people, Set<AccountInSpace> banned)
            throws SQLException {
        Object[] spaces = ids(people, AccountInSpace::spaceId);
        Set<UUID> visible = Set.copyOf(Sql.of(NOT_PRIVATE).inList(spaces).ids(connection));
        Sql requests = Sql.of(REQUESTS).where(OPEN_REQUEST);
        Sql invitations =
                Sql.of(INVITATIONS).where("state = 'PENDING' AND expires_at > ?", clock.instant());
        Set<AccountInSpace> requesting =
                Set.copyOf(
                        filterByPeople(requests, people)
                                .list(connection, AccountStandingLookup::who));
        Set<AccountInSpace> invited =
                Set.copyOf(
                        filterByPeople(invitations, people)
                                .list(connection, AccountStandingLookup::who));
        return people.stream()
                .map(who ->
                        new StandingView(
                                who.spaceId(),
                                who.accountId(),
                                null,
                                banned.contains(who),
                                visible.contains(who.spaceId()),
                                requesting.contains(who),
                                invited.contains(who) && !banned.contains(who)))
                .toList();
    }

    /** Filters by account and by space separately, so it may also match other pairs. */
    private static Sql filterByPeople(Sql select, Collection<AccountInSpace> people) {
        Object[] accounts = ids(people, AccountInSpace::accountId);
        Object[] spaces = ids(people, AccountInSpace::spaceId);
        return select.where("account_id IN ").inList(accounts).where("space_id IN ").inList(spaces);
    }

    private static Object[] ids(
            Collection<AccountInSpace> people, Function<AccountInSpace, UUID> id) {
        return people.stream().map(id).distinct().toArray();
    }

    private static AccountInSpace who(ResultSet row) throws SQLException {
        return new AccountInSpace(Columns.id(row, "space_id"), Columns.id(row, "account_id"));
    }

    private static MemberRow member(ResultSet row) throws SQLException {
        return new MemberRow(
                who(row),
                SpaceRole.valueOf(row.getString("role")),
                MembershipState.of(row.getString("state"), row.getString("exclusion")));
    }
}
