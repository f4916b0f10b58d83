package com.rechain.dao.voting.voter;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.replica.ReplicaReads;
import com.rechain.dao.platform.sql.Columns;
import com.rechain.dao.platform.sql.Sql;
import com.rechain.dao.platform.sql.SqlFunction;
import com.rechain.dao.platform.userservice.PeopleApi.JoinedSpace;
import com.rechain.dao.platform.userservice.UserServiceClient;
import com.rechain.dao.voting.electorate.invitee.InviteeOutcome;
import com.rechain.dao.voting.electorate.invitee.InviteeService;
import com.rechain.dao.voting.voter.IneligibleVote.Reason;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** Lists the open votes in a person's spaces on which the person cannot vote, with the reasons. */
@ApplicationScoped
public class IneligibleVotes {
    private static final int MAX_VOTES = 20;
    private static final String OPEN =
            """
            SELECT box.proposal_id, box.space_id, box.title, box.starts_at, box.ends_at, entry.voter_id
            FROM box FORCE INDEX (ix_box_state_space_ends_at)
            LEFT JOIN electorate_entry entry ON entry.proposal_id = box.proposal_id AND entry.voter_id = ?
            LEFT JOIN ballot FORCE INDEX (PRIMARY) ON ballot.proposal_id = box.proposal_id AND ballot.voter_id = ?
            WHERE box.state = 'OPEN' AND box.ends_at > ? AND ballot.voter_id IS NULL
                AND (entry.voter_id IS NULL OR entry.own_weight + entry.received_weight = entry.overridden_weight)
                AND box.space_id IN \
            """;
    private static final String ORDER =
            " ORDER BY box.ends_at, box.space_id, box.proposal_id LIMIT ?";

    private final UserServiceClient users;
    private final InviteeService invitees;
    private final ReplicaReads reads;
    private final Clock clock;

    IneligibleVotes(
            UserServiceClient users, InviteeService invitees, ReplicaReads reads, Clock clock) {
        this.users = users;
        this.invitees = invitees;
        this.reads = reads;
        this.clock = clock;
    }

    /**
     * The votes that end first.
     *
     * @throws ProblemException {@code unavailable} if user-service does not answer
     */
    List<IneligibleVote> of(UUID userId) {
        List<JoinedSpace> spaces = users.spacesOf(userId).orElseThrow(IneligibleVotes::unavailable);
        return of(userId, spaces, invitees.admit(userId, spaces));
    }

    /** The same for a member of {@code spaces} who has just been admitted, with that outcome. */
    List<IneligibleVote> of(UUID userId, List<JoinedSpace> spaces, InviteeOutcome admission) {
        if (spaces.isEmpty()) {
            return List.of();
        }
        Map<UUID, Instant> joined = new HashMap<>();
        spaces.forEach(space -> joined.put(space.spaceId(), space.joinedAt()));
        SqlFunction<Connection, List<IneligibleVote>> query =
                connection ->
                        Sql.of(OPEN)
                                .with(userId, userId, clock.instant())
                                .add(Sql.marks(joined.size()), joined.keySet().toArray())
                                .add(ORDER, MAX_VOTES)
                                .list(connection, row -> vote(row, joined));
        return admission == InviteeOutcome.INVITED
                ? reads.read(ReplicaReads.NEWEST, query).value()
                : reads.read(query);
    }

    private static IneligibleVote vote(ResultSet row, Map<UUID, Instant> joined)
            throws SQLException {
        UUID spaceId = Columns.id(row, 2);
        boolean isLate =
                Objects.requireNonNull(joined.get(spaceId)).isAfter(Columns.instant(row, 4));
        Reason withoutEntry = isLate ? Reason.JOINED_LATER : Reason.NO_WEIGHT;
        return new IneligibleVote(
                Columns.id(row, 1),
                spaceId,
                row.getString(3),
                Columns.instant(row, 5),
                row.getBytes(6) == null ? withoutEntry : Reason.NO_WEIGHT_LEFT);
    }

    private static ProblemException unavailable() {
        return new ProblemException(
                PlatformProblem.UNAVAILABLE
                        .with("Your spaces cannot be looked up at the moment. Try again.")
                        .retryAfter(Duration.ofSeconds(1)));
    }
}
