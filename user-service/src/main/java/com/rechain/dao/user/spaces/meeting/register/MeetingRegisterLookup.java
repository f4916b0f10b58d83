package com.rechain.dao.user.spaces.meeting.register;

import com.rechain.dao.platform.domain.userservice.ElectorateApi.InviteeContact;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightScaleRows;
import com.rechain.dao.user.spaces.meeting.register.RegisterView.Entry;
import com.rechain.dao.user.spaces.voting.electorate.invitee.InviteeContacts;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Lists the members and invitees of a space for a meeting. It reads the primary, because a member
 * who was just admitted is checked in with the next request.
 */
@ApplicationScoped
class MeetingRegisterLookup {

    private static final int PAGE_SIZE = 1_000;
    private static final String MEMBERS =
            """
            SELECT a.id, a.display_name, a.handle, a.locale, a.home_space_id IS NULL AS signs_in, %s AS weight,
                a.status = 'ACTIVE' AND (a.email_verified_at IS NOT NULL OR a.shared_address IS NOT NULL
                    OR a.notification_address IS NOT NULL) AS by_mail
            FROM membership m FORCE INDEX (PRIMARY) STRAIGHT_JOIN account a ON a.id = m.account_id
            WHERE m.space_id = ? AND m.state = 'ACTIVE'\
            """
                    .formatted(WeightLedger.CURRENT_WEIGHT);

    private final InviteeContacts invitees;
    private final Primary primary;

    MeetingRegisterLookup(InviteeContacts invitees, Primary primary) {
        this.invitees = invitees;
        this.primary = primary;
    }

    /** A page of the register. {@code next} is null on the last one. */
    record Part(
            List<Entry> items,
            @Nullable UUID next,
            int weightDecimals,
            @Nullable String weightUnit) {}

    Part pageAfter(UUID spaceId, UUID after) {
        Sql select =
                Sql.of(MEMBERS, spaceId)
                        .add(
                                " AND m.account_id > ? ORDER BY m.account_id LIMIT ?",
                                after,
                                PAGE_SIZE);
        List<Entry> items = new ArrayList<>(read(select));
        UUID next = items.size() == PAGE_SIZE ? items.getLast().id() : null;
        if (next == null) {
            invitees.findCurrentInvitees(spaceId).entrySet().stream()
                    .map(one -> invitee(one.getKey(), one.getValue()))
                    .sorted(Comparator.comparing(Entry::id))
                    .forEach(items::add);
        }
        WeightScale scale = primary.call(c -> WeightScaleRows.current(c, spaceId));
        return new Part(items, next, scale.decimals(), scale.unit());
    }

    /** Returns the entries of the accounts that are members. */
    List<Entry> findMembers(UUID spaceId, List<UUID> ids) {
        return ids.isEmpty()
                ? List.of()
                : read(Sql.of(MEMBERS, spaceId).add(" AND m.account_id IN ").inList(ids));
    }

    private List<Entry> read(Sql select) {
        return select.list(primary, MeetingRegisterLookup::member);
    }

    private static Entry member(ResultSet row) throws SQLException {
        boolean signsIn = row.getBoolean("signs_in");
        return new Entry(
                Columns.id(row, "id"),
                row.getString("display_name"),
                signsIn ? row.getString("handle") : null,
                WeightLedger.weight(row).toString(),
                false,
                signsIn,
                row.getBoolean("by_mail"),
                row.getString("locale"),
                null,
                false,
                null,
                null);
    }

    /** Hides the domain of the email address, because officers need not be admins. */
    private static Entry invitee(InviteeContact person, Weight weight) {
        String name =
                Objects.requireNonNullElseGet(
                        person.name(),
                        () -> Objects.toString(person.email(), "").replaceFirst("@.*", "@…"));
        return new Entry(
                person.invitationId(),
                name,
                null,
                weight.toString(),
                true,
                false,
                person.linkId() != null,
                null,
                null,
                false,
                null,
                null);
    }
}
