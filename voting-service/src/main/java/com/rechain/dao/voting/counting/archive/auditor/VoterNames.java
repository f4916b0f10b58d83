package com.rechain.dao.voting.counting.archive.auditor;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.Box;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks up the names of the people in a vote's archive, by their ids in that archive. */
@ApplicationScoped
class VoterNames {
    private static final int PAGE = 2_000;

    // Skips token holders, whom the archive identifies by wallet address.
    private static final String MEMBERS =
            """
            SELECT voter_id, voter_id FROM electorate_entry
            WHERE proposal_id = ? AND voter_id > ? AND address IS NULL ORDER BY voter_id LIMIT ?\
            """;
    // Skips admitted invitees, who are listed as members.
    private static final String INVITEES =
            """
            SELECT invitee_id, MAX(invitation_id) FROM electorate_invitee WHERE proposal_id = ? AND invitee_id > ?
            GROUP BY invitee_id HAVING COUNT(voter_id) = 0 ORDER BY invitee_id LIMIT ?\
            """;

    private final PrimaryFirstReads reads;
    private final AuditDataClient people;

    VoterNames(PrimaryFirstReads reads, AuditDataClient people) {
        this.reads = reads;
        this.people = people;
    }

    /**
     * A person in an archive.
     *
     * @param knownAs the id of the account or the invitation that has the name
     */
    private record Person(UUID id, UUID knownAs) {}

    /** A page of voters, invitees and excluded members. It leaves out people without a name. */
    Page<AuditedName> page(Box box, @Nullable String cursor) {
        UUID after = Cursor.after(cursor);
        Stream<Person> excluded =
                box.kind().excludedMembers().stream()
                        .filter(id -> id.toString().compareTo(after.toString()) > 0)
                        .map(id -> new Person(id, id));
        List<Person> next =
                Stream.concat(
                                excluded,
                                Stream.of(MEMBERS, INVITEES).flatMap(sql -> read(sql, box, after)))
                        .sorted(Comparator.comparing(person -> person.id().toString()))
                        .toList();
        Page<Person> page = Page.of(next, PAGE, last -> Cursor.encode(last.id()));
        Map<UUID, AuditedName> names =
                people.names(box.spaceId(), page.items().stream().map(Person::knownAs).toList());
        return new Page<>(
                page.items().stream()
                        .flatMap(person ->
                                Stream.ofNullable(names.get(person.knownAs()))
                                        .map(known -> new AuditedName(person.id(), known.name())))
                        .toList(),
                page.nextCursor());
    }

    private Stream<Person> read(String sql, Box box, UUID after) {
        Sql query = Sql.of(sql, box.proposalId(), after, PAGE + 1);
        return reads
                .read(connection ->
                        query.list(
                                connection,
                                row -> new Person(Columns.id(row, 1), Columns.id(row, 2))))
                .stream();
    }
}
