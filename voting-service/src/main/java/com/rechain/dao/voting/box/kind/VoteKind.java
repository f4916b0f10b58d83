package com.rechain.dao.voting.box.kind;

import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.record.VoteRecord;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** The properties in which kinds of votes differ. The defaults describe an ordinary vote. */
public interface VoteKind extends ArchiveProperties {
    VoteKind ORDINARY = new VoteKind() {};

    /** Adds the facts of this kind to the log record of the vote's publication. */
    default VoteRecord describePublication(VoteRecord published) {
        return published;
    }

    /** The numbers of the candidates who withdrew before the vote was published. */
    default List<Integer> withdrawnCandidates() {
        return List.of();
    }

    default FreezeQueue freezeLane() {
        return FreezeQueue.MEMBERS;
    }

    /** The members who may not vote although they have weight. */
    default List<UUID> excludedMembers() {
        return List.of();
    }

    /** The fields with which a ballot may name a voter other than the signed-in caller. */
    default Set<String> voterFields() {
        return Set.of();
    }

    /** The earliest time at which voters must expect the vote to end. */
    default Instant earliestEnd(Instant scheduledEnd) {
        return scheduledEnd;
    }

    /** Whether a confirmation mail is sent for each ballot cast through a mailed link. */
    default boolean confirmsLinkBallots() {
        return true;
    }

    /** Whether the public list of ballots can be sorted by weight. */
    default boolean sortsBallotsByWeight() {
        return false;
    }

    /** Filters a voter's delegators to those for whom the voter may cast a separate ballot. */
    default List<UUID> proxyGivers(Stream<UUID> delegators) {
        return List.of();
    }

    /** Maps each member whose ballot was cast by a proxy holder to that proxy holder. */
    default Map<UUID, UUID> proxyBallots(Connection connection, UUID proposalId)
            throws SQLException {
        return Map.of();
    }

    /** Adds the recorded attendance, for quorums and majorities of those present. */
    default Eligibility withAttendance(Connection connection, UUID proposalId, Eligibility eligible)
            throws SQLException {
        return eligible;
    }
}
