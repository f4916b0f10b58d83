package com.rechain.dao.user.spaces.voting.electorate.invitee;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;

/** Counts the members and invitees of a space on the replica. */
@ApplicationScoped
public class ElectorateSizeReads implements ElectorateSizes {
    private static final String MEMBERS =
            "SELECT COUNT(*), COALESCE(SUM(weight > 0), 0), COALESCE(MIN(NULLIF(weight, 0)), 0), COALESCE(MAX(weight), 0) FROM (SELECT "
                    + WeightLedger.CURRENT_WEIGHT
                    + " AS weight FROM membership m WHERE m.space_id = ? AND m.state = 'ACTIVE') members";

    private final ReplicaReads reads;
    private final Clock clock;

    ElectorateSizeReads(ReplicaReads reads, Clock clock) {
        this.reads = reads;
        this.clock = clock;
    }

    @Override
    public ElectorateSizeView size(SpaceView space) {
        return reads.read(c -> {
            List<EligibleInvitee> invitees = OpenInvitations.at(c, space.id(), clock.instant());
            return Sql.of(MEMBERS, space.id()).first(c, row -> view(row, invitees)).orElseThrow();
        });
    }

    private static ElectorateSizeView view(ResultSet members, List<EligibleInvitee> invitees)
            throws SQLException {
        return new ElectorateSizeView(
                members.getLong(1),
                members.getLong(2),
                invitees.size(),
                invitees.stream().filter(one -> !one.weight().isZero()).count(),
                weightsDiffer(invitees, Columns.number(members, 3), Columns.number(members, 4)));
    }

    private static boolean weightsDiffer(
            List<EligibleInvitee> invitees, BigInteger min, BigInteger max) {
        return Stream.concat(
                                Stream.of(min, max),
                                invitees.stream().map(one -> one.weight().value()))
                        .filter(weight -> weight.signum() > 0)
                        .distinct()
                        .count()
                > 1;
    }
}
