package com.rechain.dao.user.spaces.core.register;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Gatherers;

/**
 * Stores and reads member numbers and postal addresses on the primary, in batches of 1,000. A
 * person is identified by an account id or an invitation id.
 */
@ApplicationScoped
public class MemberDetailsStore {
    private static final int BATCH = 1_000;
    private static final String FIND =
            "SELECT person_id, member_number, postal_address FROM register_entry WHERE space_id = ? AND person_id IN ";
    private static final String INSERT =
            "INSERT INTO register_entry (space_id, person_id, member_number, postal_address) VALUES ";
    private static final String OR_UPDATE =
            " ON DUPLICATE KEY UPDATE member_number = VALUES(member_number), postal_address = VALUES(postal_address)";

    private final Primary primary;

    MemberDetailsStore(Primary primary) {
        this.primary = primary;
    }

    /** Returns the details by person id. People without details are left out. */
    public Map<UUID, MemberDetails> findAll(UUID spaceId, Collection<UUID> people) {
        Map<UUID, MemberDetails> found = new HashMap<>();
        for (List<UUID> batch : batches(people)) {
            Sql.of(FIND, spaceId)
                    .inList(batch)
                    .list(
                            primary,
                            row -> Map.entry(Columns.id(row, "person_id"), MemberDetails.read(row)))
                    .forEach(one -> found.put(one.getKey(), one.getValue()));
        }
        return found;
    }

    /**
     * Applies changes. The caller has checked that the people belong to the space, and that no
     * change has a {@link MemberDetails#firstError}.
     *
     * @return the number of people whose details changed
     */
    @Transactional(TxType.MANDATORY)
    public int store(UUID spaceId, Map<UUID, MemberDetails> changes) {
        Map<UUID, MemberDetails> stored = findAll(spaceId, changes.keySet());
        List<Map.Entry<UUID, MemberDetails>> written = new ArrayList<>();
        List<UUID> emptied = new ArrayList<>();
        changes.forEach((id, change) -> {
            MemberDetails before = stored.getOrDefault(id, MemberDetails.NONE);
            MemberDetails after = change.applyTo(before);
            if (after.equals(before)) {
                return;
            }
            if (after.equals(MemberDetails.NONE)) {
                emptied.add(id);
            } else {
                written.add(Map.entry(id, after));
            }
        });
        batches(written).forEach(batch -> insert(spaceId, batch).update(primary));
        batches(emptied).forEach(batch -> delete(spaceId, batch));
        return written.size() + emptied.size();
    }

    /** Moves the details stored under invitation or member ids to the person's new id. */
    @Transactional(TxType.MANDATORY)
    public void moveTo(List<UUID> from, UUID to) {
        Sql select =
                Sql.of("SELECT * FROM register_entry WHERE person_id IN ")
                        .inList(from)
                        .add(" ORDER BY person_id");
        for (Stored one : select.list(primary, Stored::read)) {
            store(one.spaceId(), Map.of(to, one.details()));
            delete(one.spaceId(), List.of(one.personId()));
        }
    }

    private record Stored(UUID spaceId, UUID personId, MemberDetails details) {
        static Stored read(ResultSet row) throws SQLException {
            return new Stored(
                    Columns.id(row, "space_id"),
                    Columns.id(row, "person_id"),
                    MemberDetails.read(row));
        }
    }

    /** Deletes these people's details in all spaces. Returns the number of rows deleted. */
    public int deleteInAllSpaces(Collection<UUID> people) {
        return batches(people).stream()
                .map(batch ->
                        Sql.of("DELETE FROM register_entry WHERE person_id IN ").inList(batch))
                .mapToInt(delete -> delete.update(primary))
                .sum();
    }

    private void delete(UUID spaceId, List<UUID> people) {
        Sql.of("DELETE FROM register_entry WHERE space_id = ? AND person_id IN ", spaceId)
                .inList(people)
                .update(primary);
    }

    private static Sql insert(UUID spaceId, List<Map.Entry<UUID, MemberDetails>> rows) {
        return Sql.of(INSERT)
                .rows(
                        rows,
                        one ->
                                Sql.row(
                                        spaceId,
                                        one.getKey(),
                                        Objects.toString(one.getValue().number(), ""),
                                        Objects.toString(one.getValue().postalAddress(), "")))
                .add(OR_UPDATE);
    }

    private static <T> List<List<T>> batches(Collection<T> all) {
        return all.stream().gather(Gatherers.windowFixed(BATCH)).toList();
    }
}
