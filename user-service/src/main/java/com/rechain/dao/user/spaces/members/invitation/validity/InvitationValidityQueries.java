package com.rechain.dao.user.spaces.members.invitation.validity;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the data that decides whether invitations are valid, in batches of 1,000 people. */
public record InvitationValidityQueries(Connection connection, UUID spaceId) {
    private static final int BATCH = 1_000;
    private static final String PEOPLE =
            """
            SELECT a.id, a.email, a.email_verified_at, m.state, m.exclusion, m.updated_at, (
                SELECT MAX(d.answered_at) FROM invitation d FORCE INDEX (ix_invitation_answered_by)
                WHERE d.answered_by = a.id AND d.space_id = ? AND d.state = 'DECLINED') AS declined_at
            FROM account a LEFT JOIN membership m ON m.account_id = a.id AND m.space_id = ?
            WHERE %s IN \
            """;
    private static final String SENDERS =
            """
            SELECT a.id, a.status, m.role, m.joined_at FROM account a
            LEFT JOIN membership m ON m.account_id = a.id AND m.space_id = ? AND m.state = 'ACTIVE'
            WHERE a.id IN \
            """;
    private static final String UNANSWERED =
            """
            SELECT * FROM invitation FORCE INDEX (ix_invitation_%1$s_state)
            WHERE space_id = ? AND state = 'PENDING' AND %1$s IN \
            """;
    private static final String ANSWERED =
            """
            SELECT mailbox, answered_by, answered_at FROM invitation FORCE INDEX (ix_invitation_mailbox_state)
            WHERE space_id = ? AND state IN ('ACCEPTED', 'DECLINED') AND mailbox IN \
            """;

    private record Answer(String mailbox, Invitee.Account by, Instant at) {}

    /** The person behind each account and address. */
    public Map<Invitee, InvitedPerson> people(Collection<? extends Invitee> invitees)
            throws SQLException {
        Set<UUID> ids = new HashSet<>();
        Set<String> keys = new HashSet<>();
        for (Invitee invitee : invitees) {
            switch (invitee) {
                case Invitee.Account(UUID id) -> ids.add(id);
                case Invitee.Address(String text, _) -> keys.addAll(keys(text));
                case Invitee.LinkHolder _ ->
                        throw new IllegalArgumentException("An open link names no person");
            }
        }
        Map<@Nullable Object, InvitedPerson> known = new HashMap<>();
        people("a.id", ids).forEach(person -> known.put(person.accountId(), person));
        people("a.email_verified_at IS NOT NULL AND a.email_key", keys)
                .forEach(person -> known.put(person.mailbox(), person));
        Map<Invitee, InvitedPerson> people = new HashMap<>();
        for (Invitee invitee : invitees) {
            InvitedPerson unknown = InvitedPerson.unknown(invitee);
            Object key = unknown.accountId() == null ? unknown.mailbox() : unknown.accountId();
            people.put(invitee, known.getOrDefault(key, unknown));
        }
        return people;
    }

    /**
     * Maps each mailbox to the person who last accepted or declined an invitation to it. That
     * account may have another email address.
     */
    public Map<String, InvitedPerson> lastRespondents(Set<String> mailboxes) throws SQLException {
        List<Answer> answers =
                selectInBatches(
                        Sql.of(ANSWERED, spaceId), mailboxes, InvitationValidityQueries::answer);
        answers.sort(Comparator.comparing(Answer::at));
        Map<Invitee, InvitedPerson> people = people(answers.stream().map(Answer::by).toList());
        Map<String, InvitedPerson> last = new HashMap<>();
        answers.forEach(answer ->
                last.put(answer.mailbox(), Objects.requireNonNull(people.get(answer.by()))));
        return last;
    }

    /** The pending and expired invitations of each person who has some. */
    public Map<InvitedPerson, List<Invitation>> unanswered(Collection<InvitedPerson> people)
            throws SQLException {
        Map<InvitedPerson, List<Invitation>> found = new HashMap<>();
        addUnanswered(found, people, "account_id", InvitedPerson::accountId);
        addUnanswered(found, people, "mailbox", InvitedPerson::mailbox);
        return found;
    }

    private void addUnanswered(
            Map<InvitedPerson, List<Invitation>> found,
            Collection<InvitedPerson> people,
            String column,
            Function<InvitedPerson, @Nullable Object> key)
            throws SQLException {
        Map<@Nullable Object, InvitedPerson> byKey = new HashMap<>();
        people.forEach(person -> byKey.put(key.apply(person), person));
        // Erased addresses are empty. Those invitations do not belong to one person.
        byKey.remove("");
        byKey.remove(null);
        Sql select = Sql.of(UNANSWERED.formatted(column), spaceId);
        for (Invitation one : selectInBatches(select, byKey.keySet(), InvitationRows::invitation)) {
            InvitedPerson person =
                    Objects.requireNonNull(
                            byKey.get(key.apply(InvitedPerson.unknown(one.invitee()))));
            found.computeIfAbsent(person, _ -> new ArrayList<>()).add(one);
        }
    }

    /** The senders of the invitations, by their ids. An id without an account is a proposal. */
    Function<UUID, InvitationSender> senders(Collection<Invitation> invitations)
            throws SQLException {
        Set<UUID> ids = invitations.stream().map(Invitation::invitedBy).collect(Collectors.toSet());
        Map<UUID, InvitationSender> accounts = new HashMap<>();
        selectInBatches(
                        Sql.of(SENDERS, spaceId),
                        ids,
                        row -> Map.entry(Columns.id(row, "id"), sender(row)))
                .forEach(one -> accounts.put(one.getKey(), one.getValue()));
        return id -> accounts.getOrDefault(id, new InvitationSender.Proposal());
    }

    private List<InvitedPerson> people(String column, Set<?> values) throws SQLException {
        return selectInBatches(
                Sql.of(PEOPLE.formatted(column), spaceId, spaceId),
                values,
                InvitationValidityQueries::person);
    }

    private <T> List<T> selectInBatches(Sql select, Set<?> values, SqlFunction<ResultSet, T> mapper)
            throws SQLException {
        Object[] all = values.toArray();
        List<T> rows = new ArrayList<>();
        for (int from = 0; from < all.length; from += BATCH) {
            Object[] batch = Arrays.copyOfRange(all, from, Math.min(all.length, from + BATCH));
            rows.addAll(Sql.of("").add(select).inList(batch).list(connection, mapper));
        }
        return rows;
    }

    private static List<String> keys(String address) {
        return EmailAddress.parse(address).stream()
                .flatMap(email -> Stream.concat(Stream.of(email.key()), email.otherKeys().stream()))
                .toList();
    }

    private static InvitedPerson person(ResultSet row) throws SQLException {
        String state = row.getString("state");
        return new InvitedPerson(
                Columns.id(row, "id"),
                Columns.instantOrNull(row, "email_verified_at") == null
                        ? null
                        : EmailAddress.parse(row.getString("email"))
                                .map(EmailAddress::mailbox)
                                .orElse(null),
                state == null ? null : MembershipState.of(state, row.getString("exclusion")),
                Columns.instantOrNull(row, "updated_at"),
                Columns.instantOrNull(row, "declined_at"));
    }

    private static InvitationSender sender(ResultSet row) throws SQLException {
        String role = row.getString("role");
        return role == null
                        || AccountStatus.valueOf(row.getString("status")) != AccountStatus.ACTIVE
                ? new InvitationSender.Gone()
                : new InvitationSender.Member(
                        SpaceRole.valueOf(role), Columns.instant(row, "joined_at"));
    }

    private static Answer answer(ResultSet row) throws SQLException {
        return new Answer(
                row.getString("mailbox"),
                new Invitee.Account(Columns.id(row, "answered_by")),
                Columns.instant(row, "answered_at"));
    }
}
