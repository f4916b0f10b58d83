package com.rechain.dao.user.spaces.voting.electorate.invitee;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.chain.listing.Listing;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.voting.holder.SpaceHolders;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Counts the members and invitees of a space on the replica. */
@ApplicationScoped
public class ElectorateSizeReads {
    private static final String MEMBERS =
            "SELECT COUNT(*), COALESCE(SUM(weight > 0), 0), COALESCE(MIN(NULLIF(weight, 0)), 0), COALESCE(MAX(weight), 0) FROM (SELECT "
                    + WeightLedger.CURRENT_WEIGHT
                    + " AS weight FROM membership m WHERE m.space_id = ? AND m.state = 'ACTIVE') members";

    private final ReplicaReads reads;
    private final Clock clock;
    private final SpaceHolders holders;

    ElectorateSizeReads(ReplicaReads reads, Clock clock, SpaceHolders holders) {
        this.reads = reads;
        this.clock = clock;
        this.holders = holders;
    }

    ElectorateSizeView of(SpaceView space) {
        ElectorateSizeView members = ofMembers(space.id());
        if (space.token() == null) {
            return members;
        }
        Listing.Totals listed = holders.totals(space);
        return new ElectorateSizeView(
                members.members(),
                listed.holders(),
                members.invitees(),
                0,
                !listed.least().equals(listed.most()));
    }

    private ElectorateSizeView ofMembers(UUID spaceId) {
        return reads.read(c -> {
            List<EligibleInvitee> invitees = OpenInvitations.at(c, spaceId, clock.instant());
            long withWeight = invitees.stream().filter(one -> !one.weight().isZero()).count();
            return Sql.of(MEMBERS)
                    .with(spaceId)
                    .first(
                            c,
                            row ->
                                    new ElectorateSizeView(
                                            row.getLong(1),
                                            row.getLong(2),
                                            invitees.size(),
                                            withWeight,
                                            differ(
                                                    invitees,
                                                    Columns.number(row, 3),
                                                    Columns.number(row, 4))))
                    .orElseThrow();
        });
    }

    private static boolean differ(
            List<EligibleInvitee> invitees, BigInteger least, BigInteger most) {
        return Stream.concat(
                                Stream.of(least, most),
                                invitees.stream().map(one -> one.weight().value()))
                        .filter(weight -> weight.signum() > 0)
                        .distinct()
                        .count()
                > 1;
    }
}
