package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.AddresslessAccounts;
import com.rechain.dao.user.spaces.core.register.MemberDetailsStore;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess.Editor;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Matches an uploaded member list with the members and invitees of a space, by name. */
@ApplicationScoped
public class AddresslessListComparison {
    // Also matches members by the name and email address of their accepted invitation.
    private static final String WITH_ADDRESS =
            """
            SELECT a.id, a.display_name, IF(a.email_verified_at IS NULL AND a.id <> ?, NULL, a.email)
            FROM membership m STRAIGHT_JOIN account a ON a.id = m.account_id
            WHERE m.space_id = ? AND m.state = 'ACTIVE' AND a.home_space_id IS NULL
            UNION ALL SELECT id, invitee_name, address FROM invitation
            WHERE space_id = ? AND state = 'PENDING' AND kind = 'ADDRESS' AND expires_at > ?
            UNION ALL SELECT m.account_id, i.invitee_name, i.address FROM invitation i
            JOIN membership m ON m.space_id = i.space_id AND m.account_id = i.answered_by
            WHERE i.space_id = ? AND i.state = 'ACCEPTED' AND i.kind = 'ADDRESS' AND m.state = 'ACTIVE'\
            """;

    private final AddresslessMembers members;
    private final AddresslessAccounts accounts;
    private final MemberDetailsStore details;
    private final Primary primary;
    private final Clock clock;

    AddresslessListComparison(
            AddresslessMembers members,
            AddresslessAccounts accounts,
            MemberDetailsStore details,
            Primary primary,
            Clock clock) {
        this.members = members;
        this.accounts = accounts;
        this.details = details;
        this.primary = primary;
        this.clock = clock;
    }

    /** Extracts the people without an email address; empty if the uploader did not opt in. */
    public Optional<ListedAddresslessPeople> extractAddressless(Editor editor, PeopleList list) {
        if (!list.readsAddressless()) {
            return Optional.empty();
        }
        List<KnownPerson> addressless = addressless(editor.space().id());
        List<KnownPerson> others = others(editor, list);
        return Optional.of(
                new ListedAddresslessPeople(
                        likeness(editor, list, addressless, others), addressless, others));
    }

    /** Whether the space has addressless members, whom weight lists must match by name. */
    public boolean hasAddresslessMembers(UUID spaceId) {
        return addressless(spaceId).stream().anyMatch(KnownPerson::isCurrent);
    }

    /** Links the lines of addressless members to their accounts, and rejects unknown names. */
    public void identify(Editor editor, PeopleList list) {
        List<KnownPerson> addressless = addressless(editor.space().id());
        List<KnownPerson> others = others(editor, list);
        AddresslessMatches matches =
                new AddresslessMatches(
                        likeness(editor, list, addressless, others), addressless, others);
        matches.unknown()
                .forEach(line ->
                        list.refuse(
                                line,
                                "member",
                                "must name a member: none without an address has this name"));
        list.lines()
                .forEach(line ->
                        matches.known(line).ifPresent(person -> list.identify(line, person.id())));
    }

    /** Renames a member without an email address, and logs the change. */
    public void rename(Editor editor, UUID memberId, String name) {
        UUID spaceId = editor.space().id();
        KnownPerson before =
                primary.call(c -> KnownPeopleRows.addressless(c, spaceId, memberId)).orElseThrow();
        members.logStep(
                spaceId,
                memberId,
                AddresslessMembers.Step.RENAMED,
                editor.accountId(),
                clock.instant());
        accounts.updateNameAndSharedAddress(memberId, name, before.address());
    }

    private PersonMatcher likeness(
            Editor editor,
            PeopleList list,
            List<KnownPerson> addressless,
            List<KnownPerson> others) {
        boolean hasNumbers =
                list.columns().stream()
                        .anyMatch(column -> column.meaning() == Meaning.MEMBER_NUMBER);
        Set<UUID> ids =
                Stream.concat(addressless.stream(), others.stream())
                        .map(KnownPerson::id)
                        .collect(Collectors.toSet());
        return new PersonMatcher(
                list, hasNumbers ? details.findAll(editor.space().id(), ids) : Map.of());
    }

    private List<KnownPerson> addressless(UUID spaceId) {
        return primary.call(c -> KnownPeopleRows.addressless(c, spaceId));
    }

    /** Loads people with an email address, unless the list has no names to compare. */
    private List<KnownPerson> others(Editor editor, PeopleList list) {
        UUID spaceId = editor.space().id();
        Sql select =
                Sql.of(WITH_ADDRESS)
                        .with(editor.accountId(), spaceId, spaceId, clock.instant(), spaceId);
        if (list.lines().stream().allMatch(line -> line.name() == null)) {
            return List.of();
        }
        return select.list(primary, AddresslessListComparison::person);
    }

    private static KnownPerson person(ResultSet row) throws SQLException {
        return new KnownPerson(
                Columns.id(row, 1), Objects.toString(row.getString(2), ""), row.getString(3), true);
    }
}
