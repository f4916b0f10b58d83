package com.rechain.dao.user.spaces.governance.rescaling;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.background.event.outbox.OutboxMessage;
import com.rechain.dao.platform.background.event.outbox.OutboxRows;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.roster.MembershipChanged;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightCheckpoint;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Converts all members' weights to new decimals. Earlier ledger entries stay unchanged. */
@ApplicationScoped
class MemberRescaling {
    private static final int PAGE_SIZE = 1_000;
    private static final String MEMBERS =
            """
            SELECT m.account_id, m.role, a.handle, c.weight, c.source, c.set_by
            FROM membership m FORCE INDEX (PRIMARY) STRAIGHT_JOIN account a ON a.id = m.account_id
            STRAIGHT_JOIN weight_checkpoint c ON c.space_id = m.space_id AND c.account_id = m.account_id
                AND c.effective_at = (
                    SELECT MAX(l.effective_at) FROM weight_checkpoint l
                    WHERE l.space_id = m.space_id AND l.account_id = m.account_id)
            WHERE m.space_id = ? AND m.state = 'ACTIVE' AND m.account_id > ? AND c.weight > 0
            ORDER BY m.account_id LIMIT ?\
            """;

    private final Primary primary;
    private final Outbox outbox;
    private final Invalidations invalidations;

    MemberRescaling(Primary primary, Outbox outbox, Invalidations invalidations) {
        this.primary = primary;
        this.outbox = outbox;
        this.invalidations = invalidations;
    }

    private record Converted(WeightCheckpoint checkpoint, SpaceRole role) {}

    /** Publishes the new weights as events, and returns ledger entries for the caller to store. */
    List<WeightCheckpoint> convert(DecimalsChange rescaling) {
        List<WeightCheckpoint> checkpoints = new ArrayList<>();
        List<Converted> page;
        do {
            page =
                    page(
                            rescaling,
                            checkpoints.isEmpty()
                                    ? Ids.BEFORE_ALL
                                    : checkpoints.getLast().accountId());
            page.forEach(member -> checkpoints.add(member.checkpoint()));
            announce(rescaling.spaceId(), page);
        } while (page.size() == PAGE_SIZE);
        invalidations.afterCommit(List.of(WeightLedger.tag(rescaling.spaceId())));
        return checkpoints;
    }

    private List<Converted> page(DecimalsChange rescaling, UUID after) {
        return Sql.of(MEMBERS, rescaling.spaceId(), after, PAGE_SIZE)
                .list(primary, row -> converted(rescaling, row));
    }

    private static Converted converted(DecimalsChange rescaling, ResultSet row)
            throws SQLException {
        Weight before = WeightLedger.weight(row);
        Weight after = rescaling.convert(before).orElse(null);
        if (after == null) {
            throw rescaling.refusal(
                    "member",
                    "The weight %s of @%s"
                            .formatted(
                                    rescaling.oldScale().text(before.value()),
                                    row.getString("handle")));
        }
        return new Converted(
                new WeightCheckpoint(
                        Columns.id(row, "account_id"),
                        rescaling.effectiveAt(),
                        after,
                        WeightSource.valueOf(row.getString("source")),
                        Columns.id(row, "set_by")),
                SpaceRole.valueOf(row.getString("role")));
    }

    private void announce(UUID spaceId, List<Converted> members) {
        List<OutboxMessage> events =
                members.stream().map(member -> event(spaceId, member)).toList();
        if (!events.isEmpty()) {
            primary.call(connection -> {
                OutboxRows.insert(connection, events);
                return events.size();
            });
        }
    }

    private OutboxMessage event(UUID spaceId, Converted member) {
        WeightCheckpoint checkpoint = member.checkpoint();
        return outbox.message(
                MembershipChanged.TYPE,
                spaceId,
                new MembershipChanged(
                        spaceId,
                        checkpoint.accountId(),
                        member.role(),
                        MembershipState.ACTIVE,
                        checkpoint.weight(),
                        checkpoint.effectiveAt(),
                        false,
                        null));
    }
}
