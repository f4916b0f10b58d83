package com.rechain.dao.user.spaces.voting.electorate.invitee;

import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A personal invitation that a member has accepted. A vote's frozen list of voters may contain an
 * earlier invitation of that person instead, so this also stands for their invitations that ended
 * unused, and for those that were corrected to their email address.
 *
 * @param mailboxes the invited email address, and the one that the account has confirmed
 */
record AcceptedInvitation(
        UUID id, UUID spaceId, UUID accountId, List<String> mailboxes, Instant acceptedAt) {
    private static final String ENDED =
            """
            SELECT i.id, i.space_id, i.account_id, i.mailbox, i.state = 'ACCEPTED' AS is_accepted, c.id AS corrected_id
            FROM invitation i FORCE INDEX (ix_invitation_%1$s_state)
            LEFT JOIN invitation c FORCE INDEX (ix_invitation_corrected_to) ON c.corrected_to = i.id
            WHERE i.state IN ('ACCEPTED', 'REVOKED', 'DECLINED') AND i.corrected_to IS NULL AND i.%1$s IN \
            """;

    /**
     * An invitation whose votes the member gets.
     *
     * @param readdressed whether it went to an email address that an admin has corrected
     */
    record Claim(UUID invitationId, boolean readdressed) {}

    /** A space and a recipient in it. {@code name} is an account id or a mailbox. */
    private record Addressee(UUID spaceId, Object name) {}

    static AcceptedInvitation read(ResultSet row) throws SQLException {
        Optional<String> confirmed =
                Optional.ofNullable(row.getString("email"))
                        .flatMap(EmailAddress::parse)
                        .map(EmailAddress::mailbox);
        // Erased addresses are all empty, and do not belong to one person.
        Optional<String> invited =
                Optional.ofNullable(row.getString("mailbox")).filter(text -> !text.isEmpty());
        return new AcceptedInvitation(
                Columns.id(row, "id"),
                Columns.id(row, "space_id"),
                Columns.id(row, "account_id"),
                Stream.concat(confirmed.stream(), invited.stream()).distinct().toList(),
                Columns.instant(row, "answered_at"));
    }

    /** Maps each accepted invitation to its own claim and those of the ones it represents. */
    static Function<AcceptedInvitation, Stream<Claim>> loadClaims(
            Primary primary, List<AcceptedInvitation> accepted) {
        Stream<UUID> accountIds = accepted.stream().map(AcceptedInvitation::accountId);
        Stream<String> mailboxes = accepted.stream().flatMap(one -> one.mailboxes().stream());
        Map<Addressee, List<Claim>> ended = new HashMap<>();
        Stream.concat(
                        ended(primary, "account_id", accountIds),
                        ended(primary, "mailbox", mailboxes))
                .forEach(claim ->
                        ended.computeIfAbsent(claim.getKey(), _ -> new ArrayList<>())
                                .add(claim.getValue()));
        return one ->
                Stream.concat(
                                Stream.of(new Claim(one.id(), false)),
                                one.addressees()
                                        .flatMap(to -> ended.getOrDefault(to, List.of()).stream()))
                        .distinct();
    }

    private Stream<Addressee> addressees() {
        return Stream.<Object>concat(Stream.of(accountId), mailboxes.stream())
                .map(name -> new Addressee(spaceId, name));
    }

    private static <T> Stream<Map.Entry<Addressee, Claim>> ended(
            Primary primary, String column, Stream<T> values) {
        List<List<Map.Entry<Addressee, Claim>>> rows =
                BulkCalls.of(
                        values.toList(),
                        some ->
                                Sql.of(ENDED.formatted(column))
                                        .inList(some)
                                        .list(primary, AcceptedInvitation::endedRow));
        return rows.stream().flatMap(List::stream);
    }

    private static List<Map.Entry<Addressee, Claim>> endedRow(ResultSet row) throws SQLException {
        UUID accountId = Columns.idOrNull(row, "account_id");
        Addressee to =
                new Addressee(
                        Columns.id(row, "space_id"),
                        accountId == null ? row.getString("mailbox") : accountId);
        List<Map.Entry<Addressee, Claim>> claims = new ArrayList<>();
        if (!row.getBoolean("is_accepted")) {
            claims.add(Map.entry(to, new Claim(Columns.id(row, "id"), false)));
        }
        UUID correctedId = Columns.idOrNull(row, "corrected_id");
        if (correctedId != null) {
            claims.add(Map.entry(to, new Claim(correctedId, true)));
        }
        return claims;
    }
}
