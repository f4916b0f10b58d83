package com.rechain.dao.user.spaces.core.register;

import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.MailLinks;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Finds and releases memberships that an invited person can take over by their email. */
@ApplicationScoped
public class ReservedMemberships {

    /** SQL condition: invitation {@code i} reserves a membership for its email address. */
    public static final String RESERVES_MEMBERSHIP =
            """
            (i.state = 'ACCEPTED' AND i.end_reason IS NULL AND EXISTS (
                SELECT 1 FROM account kept JOIN membership km ON km.space_id = kept.home_space_id AND km.account_id = kept.id
                WHERE kept.id = i.answered_by AND kept.shared_address = i.address AND kept.status = 'ACTIVE'
                AND km.state = 'ACTIVE'))\
            """;

    private static final String FIND =
            "SELECT i.space_id, i.answered_by, i.id, i.mailbox FROM invitation i WHERE "
                    + RESERVES_MEMBERSHIP;
    private static final String RELEASE =
            "UPDATE invitation SET end_reason = 'REPLACED' WHERE id = ?";

    private final AccountService accounts;
    private final MailLinks links;
    private final Primary primary;

    ReservedMemberships(AccountService accounts, MailLinks links, Primary primary) {
        this.accounts = accounts;
        this.links = links;
        this.primary = primary;
    }

    public Optional<ReservedMembership> byInvitation(UUID invitationId) {
        return find(" AND i.id = ?", invitationId).stream().findFirst();
    }

    public Optional<ReservedMembership> ofMember(UUID memberId) {
        return find(" AND i.answered_by = ?", memberId).stream().findFirst();
    }

    /** Finds the memberships in a space that are reserved for these mailboxes. */
    public List<ReservedMembership> forMailboxes(UUID spaceId, Collection<String> mailboxes) {
        return BulkCalls.of(
                        mailboxes,
                        some -> find(" AND i.mailbox IN " + Sql.marks(some.size()), some.toArray()))
                .stream()
                .filter(kept -> kept.spaceId().equals(spaceId))
                .toList();
    }

    /** Finds the memberships reserved for an account's confirmed email, sorted by space. */
    public List<ReservedMembership> forAccount(UUID accountId) {
        return accounts.findActive(accountId)
                .flatMap(AccountView::confirmedMailbox)
                .map(mailbox -> find(" AND i.mailbox = ? ORDER BY i.space_id", mailbox))
                .orElse(List.of());
    }

    /** Finds the membership in one space reserved for an account's confirmed email. */
    public Optional<ReservedMembership> forAccount(UUID spaceId, UUID accountId) {
        return forAccount(accountId).stream()
                .filter(kept -> kept.spaceId().equals(spaceId))
                .findFirst();
    }

    /** Ends the reservation and revokes the links that were mailed to its address. */
    @Transactional(TxType.MANDATORY)
    public void release(UUID memberId) {
        ofMember(memberId)
                .ifPresent(kept -> {
                    links.revokeBySubject(List.of(kept.invitationId()));
                    Sql.of(RELEASE, kept.invitationId()).update(primary);
                });
    }

    private List<ReservedMembership> find(String condition, Object... values) {
        return Sql.of(FIND).add(condition, values).list(primary, ReservedMemberships::read);
    }

    private static ReservedMembership read(ResultSet row) throws SQLException {
        return new ReservedMembership(
                Columns.id(row, 1), Columns.id(row, 2), Columns.id(row, 3), row.getString(4));
    }
}
