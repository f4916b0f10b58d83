package com.rechain.dao.user.spaces.personal.personaldata;

import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.identity.account.lookup.AccountReads;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.core.register.MemberDetailsStore;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Exports and erases the member numbers and postal addresses of a member or invitee. */
@ApplicationScoped
class RegisterData implements PersonalData, AccountClosingStep {
    private static final String INVITATIONS =
            "SELECT id FROM invitation WHERE account_id = ? UNION SELECT id FROM invitation WHERE answered_by = ? AND state = 'DECLINED'";
    private static final String ENTRIES =
            """
            SELECT space_id, person_id, member_number, postal_address FROM (
                SELECT id FROM account WHERE id = ?
                UNION SELECT id FROM invitation WHERE account_id = ?
                UNION SELECT id FROM invitation WHERE mailbox = ?) own
            STRAIGHT_JOIN register_entry ON person_id = own.id
            WHERE (space_id, person_id) > (?, ?) ORDER BY space_id, person_id LIMIT 500\
            """;

    private final MemberDetailsStore details;
    private final AccountReads accounts;
    private final Primary primary;

    RegisterData(MemberDetailsStore details, AccountReads accounts, Primary primary) {
        this.details = details;
        this.accounts = accounts;
        this.primary = primary;
    }

    /**
     * The entry in the register of one space.
     *
     * @param id the id of the account, or of an invitation
     */
    record OwnEntry(
            UUID spaceId, UUID id, @Nullable String number, @Nullable String postalAddress) {
        static OwnEntry read(ResultSet row) throws SQLException {
            MemberDetails details = MemberDetails.read(row);
            return new OwnEntry(
                    Columns.id(row, "space_id"),
                    Columns.id(row, "person_id"),
                    details.number(),
                    details.postalAddress());
        }
    }

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        String mailbox =
                accounts.findOwn(personId).flatMap(AccountView::confirmedMailbox).orElse(null);
        PageQuery<OwnEntry> entries =
                (connection, last) ->
                        Sql.of(ENTRIES, personId, personId, mailbox)
                                .with(last == null ? Ids.BEFORE_ALL : last.spaceId())
                                .with(last == null ? Ids.BEFORE_ALL : last.id())
                                .list(connection, OwnEntry::read);
        document.list("registerEntries", entries);
    }

    /** Erases the entries. {@link AddressErasure} handles invitations to the account's email. */
    @Override
    public void close(UUID accountId) {
        List<UUID> ids = new ArrayList<>(Sql.of(INVITATIONS, accountId, accountId).ids(primary));
        ids.add(accountId);
        details.deleteInAllSpaces(ids);
    }
}
