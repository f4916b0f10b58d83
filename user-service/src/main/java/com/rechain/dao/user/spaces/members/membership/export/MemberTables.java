package com.rechain.dao.user.spaces.members.membership.export;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.http.export.TableContent;
import com.rechain.dao.platform.http.export.TableWriter;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightScaleRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Writes the members of a space as a table, sorted by id. Each page is a separate query, so that a
 * slow client does not hold a database connection.
 *
 * <p>An import of weights reads the columns {@code userId} and {@code weight} of the file. It
 * allows only one column that names people, so the others must not be called {@code handle} or
 * {@code email}.
 */
@ApplicationScoped
class MemberTables {
    private static final int PAGE_SIZE = 2_000;
    private static final List<String> COLUMNS =
            List.of("userId", "weight", "role", "displayName", "memberHandle", "joinedAt");
    private static final String ADDRESS = "confirmedEmail";
    private static final String ANY_DETAILS =
            "SELECT space_id FROM register_entry WHERE space_id = ? LIMIT 1";
    private static final String ANY_WALLET =
            "SELECT a.id FROM membership m JOIN account a ON a.id = m.account_id WHERE m.space_id = ? AND m.state = 'ACTIVE' AND a.wallet_address IS NOT NULL LIMIT 1";
    private static final String READ =
            """
            SELECT m.account_id, %s AS weight, m.role, a.display_name, a.wallet_address, a.handle, m.joined_at, s.weight_decimals, s.weight_unit,
                IF(a.email_verified_at IS NULL, NULL, a.email) AS address, r.member_number, r.postal_address
            FROM membership m FORCE INDEX (PRIMARY) STRAIGHT_JOIN account a ON a.id = m.account_id JOIN space s ON s.id = m.space_id
            LEFT JOIN register_entry r ON r.space_id = m.space_id AND r.person_id = m.account_id
            WHERE m.space_id = ? AND m.state = 'ACTIVE' AND m.account_id > ?
            ORDER BY m.account_id LIMIT ?\
            """
                    .formatted(WeightLedger.CURRENT_WEIGHT);

    private final ReplicaReads reads;

    MemberTables(ReplicaReads reads) {
        this.reads = reads;
    }

    private record Member(
            UUID userId,
            BigDecimal weight,
            String role,
            String displayName,
            String handle,
            Instant joinedAt,
            @Nullable String address,
            @Nullable String unit,
            MemberDetails details,
            @Nullable String walletAddress) {}

    /**
     * The member table. It is not a snapshot: each page is read when it is written.
     *
     * @param withAddresses whether to include confirmed email addresses, and member numbers and
     *     postal addresses if the space has any
     */
    TableContent content(UUID spaceId, boolean withAddresses) {
        return table -> write(spaceId, withAddresses, table);
    }

    private void write(UUID spaceId, boolean withAddresses, TableWriter table) throws IOException {
        List<@Nullable Object> names = new ArrayList<>(COLUMNS);
        if (withAddresses) {
            names.add(ADDRESS);
        }
        boolean withUnit = reads.read(c -> WeightScaleRows.current(c, spaceId)).unit() != null;
        if (withUnit) {
            names.add("unit");
        }
        boolean withDetails =
                withAddresses && !reads.read(Sql.of(ANY_DETAILS, spaceId)::ids).isEmpty();
        if (withDetails) {
            names.addAll(List.of("memberNumber", "postalAddress"));
        }
        boolean withWallets = !reads.read(Sql.of(ANY_WALLET, spaceId)::ids).isEmpty();
        if (withWallets) {
            names.add("wallet");
        }
        table.row(names.toArray());
        UUID last = Ids.BEFORE_ALL;
        List<Member> page;
        do {
            page = page(spaceId, last);
            for (Member member : page) {
                List<@Nullable Object> cells = cells(member, withAddresses, withUnit, withDetails);
                if (withWallets) {
                    cells.add(member.walletAddress());
                }
                table.row(cells.toArray());
                last = member.userId();
            }
        } while (page.size() == PAGE_SIZE);
    }

    private static List<@Nullable Object> cells(
            Member member, boolean withAddresses, boolean withUnit, boolean withDetails) {
        List<@Nullable Object> cells = new ArrayList<>();
        cells.add(member.userId());
        cells.add(member.weight());
        cells.add(member.role());
        cells.add(member.displayName());
        cells.add(member.handle());
        cells.add(member.joinedAt());
        if (withAddresses) {
            cells.add(member.address());
        }
        if (withUnit) {
            cells.add(member.unit());
        }
        if (withDetails) {
            cells.add(member.details().number());
            cells.add(member.details().postalAddress());
        }
        return cells;
    }

    private List<Member> page(UUID spaceId, UUID after) {
        return reads.read(connection ->
                Sql.of(READ, spaceId, after, PAGE_SIZE).list(connection, MemberTables::member));
    }

    private static Member member(ResultSet row) throws SQLException {
        WeightScale scale = WeightScale.read(row);
        return new Member(
                Columns.id(row, "account_id"),
                unambiguous(scale.amount(WeightLedger.weight(row).value())),
                row.getString("role"),
                row.getString("display_name"),
                row.getString("handle"),
                Columns.instant(row, "joined_at"),
                row.getString("address"),
                scale.unit(),
                MemberDetails.read(row),
                row.getString("wallet_address"));
    }

    /** Writes 1.125 as 1.1250, so that an import cannot mistake the point for a thousands mark. */
    private static BigDecimal unambiguous(BigDecimal amount) {
        return amount.scale() == 3 ? amount.setScale(4) : amount;
    }
}
