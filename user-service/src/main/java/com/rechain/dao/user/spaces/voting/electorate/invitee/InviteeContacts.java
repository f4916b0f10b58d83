package com.rechain.dao.user.spaces.voting.electorate.invitee;

import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.Contact;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.InviteeContact;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.contact.ContactView;
import com.rechain.dao.user.identity.contact.Contacts;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationValidityQueries;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitedPerson;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the contact details and current invitations of the invitees in a vote's frozen list of
 * voters. Reads the primary.
 */
@ApplicationScoped
public class InviteeContacts {
    private static final String FROZEN =
            """
            SELECT i.*, f.id AS frozen_id FROM invitation f JOIN invitation i ON i.id = COALESCE(f.corrected_to, f.id)
            WHERE f.space_id = ? AND f.kind <> 'LINK' AND f.id IN \
            """;
    private static final String LINKS =
            """
            SELECT l.id, l.subject_id, l.address, COALESCE(i.invitee_locale, inviter.locale) AS locale
            FROM mail_link l JOIN invitation i ON i.id = l.subject_id
            LEFT JOIN account inviter ON inviter.id = i.invited_by
            WHERE l.used_at IS NULL AND l.revoked_at IS NULL AND l.expires_at > ?
                AND i.state = 'PENDING' AND NOT (i.mail_state <=> 'REFUSED') AND l.subject_id IN \
            """;

    private final Contacts contacts;
    private final Primary primary;
    private final Clock clock;

    InviteeContacts(Contacts contacts, Primary primary, Clock clock) {
        this.contacts = contacts;
        this.primary = primary;
        this.clock = clock;
    }

    /**
     * An invitation in a frozen electorate, and its person.
     *
     * @param addressed the frozen invitation, or its replacement after an address correction
     * @param latest the person's newest unanswered invitation, or else {@code addressed}
     */
    private record Invited(
            UUID frozenId, Invitation addressed, InvitedPerson person, Invitation latest) {}

    private record OpenLink(UUID id, UUID invitationId, String address, @Nullable String locale) {}

    /** The people who have an open invitation now, each with their newest invitation's weight. */
    public Map<InviteeContact, Weight> findCurrentInvitees(UUID spaceId) {
        Map<UUID, Weight> weights = new HashMap<>();
        primary.call(c -> OpenInvitations.at(c, spaceId, clock.instant()))
                .forEach(one -> weights.put(one.invitationIds().getFirst(), one.weight()));
        return BulkCalls.of(weights.keySet(), ids -> findAll(spaceId, ids)).stream()
                .collect(
                        Collectors.toMap(
                                one -> one,
                                one -> Objects.requireNonNull(weights.get(one.invitationId()))));
    }

    /** Finds the contacts of 1 to 1,000 invitations. Unknown ids are left out. */
    List<InviteeContact> findAll(UUID spaceId, List<UUID> invitationIds) {
        List<Invited> all =
                primary.call(
                        c -> invited(new InvitationValidityQueries(c, spaceId), invitationIds));
        if (all.isEmpty()) {
            return List.of();
        }
        Map<UUID, OpenLink> links = links(all.stream().map(one -> one.latest().id()).toArray());
        Map<@Nullable UUID, ContactView> accounts = new HashMap<>();
        contacts.findActive(
                        all.stream()
                                .flatMap(one -> Stream.ofNullable(one.person().accountId()))
                                .toList())
                .forEach(account -> accounts.put(account.id(), account));
        return all.stream()
                .map(one ->
                        contact(
                                one,
                                accounts.get(one.person().accountId()),
                                links.get(one.latest().id())))
                .toList();
    }

    private static List<Invited> invited(InvitationValidityQueries facts, List<UUID> ids)
            throws SQLException {
        List<Map.Entry<UUID, Invitation>> frozen =
                Sql.of(FROZEN, facts.spaceId())
                        .inList(ids)
                        .list(
                                facts.connection(),
                                row ->
                                        Map.entry(
                                                Columns.id(row, "frozen_id"),
                                                InvitationRows.invitation(row)));
        Map<Invitee, InvitedPerson> people =
                facts.people(frozen.stream().map(one -> one.getValue().invitee()).toList());
        Map<InvitedPerson, List<Invitation>> unanswered = facts.unanswered(people.values());
        List<Invited> all = new ArrayList<>();
        for (Map.Entry<UUID, Invitation> entry : frozen) {
            Invitation one = entry.getValue();
            InvitedPerson person = Objects.requireNonNull(people.get(one.invitee()));
            Optional<Invitation> latest =
                    unanswered.getOrDefault(person, List.of()).stream()
                            .max(Comparator.comparing(Invitation::sentAt));
            all.add(new Invited(entry.getKey(), one, person, latest.orElse(one)));
        }
        return all;
    }

    private Map<UUID, OpenLink> links(Object[] invitationIds) {
        Sql select = Sql.of(LINKS, clock.instant()).inList(invitationIds);
        Map<UUID, OpenLink> links = new HashMap<>();
        select.list(primary, InviteeContacts::link)
                .forEach(link -> links.put(link.invitationId(), link));
        return links;
    }

    private static OpenLink link(ResultSet row) throws SQLException {
        return new OpenLink(
                Columns.id(row, 1), Columns.id(row, 2), row.getString(3), row.getString(4));
    }

    private static InviteeContact contact(
            Invited one, @Nullable ContactView account, @Nullable OpenLink link) {
        // Admins must not learn the account behind an email, or the email of an account.
        String email = one.addressed().invitee() instanceof Invitee.Address to ? to.text() : null;
        String name =
                email == null && account != null
                        ? account.displayName()
                        : one.latest().offer().name();
        Contact reader = link == null ? null : recipient(one, account, link);
        return new InviteeContact(
                one.frozenId(),
                name,
                email == null || email.isEmpty() ? null : email,
                one.person().state() == MembershipState.ACTIVE ? one.person().accountId() : null,
                link == null || reader == null ? null : link.id(),
                reader);
    }

    /** The mail recipient; null if the account is suspended or no longer has the link's email. */
    private static @Nullable Contact recipient(
            Invited one, @Nullable ContactView account, OpenLink link) {
        if (one.person().accountId() == null) {
            return new Contact(
                    one.frozenId(),
                    link.address(),
                    link.locale(),
                    null,
                    one.latest().offer().name(),
                    null);
        }
        boolean isOwn =
                EmailAddress.parse(link.address())
                        .filter(address -> address.mailbox().equals(one.person().mailbox()))
                        .isPresent();
        return account == null || !isOwn
                ? null
                : new Contact(
                        account.id(),
                        link.address(),
                        account.locale() == null ? link.locale() : account.locale(),
                        account.timeZone(),
                        account.displayName(),
                        account.handle());
    }
}
