package com.rechain.dao.user.spaces.core.limit;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.web.UserProblem;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Rejects requests if a space is closed or has reached a limit. It throws, so that the current
 * transaction rolls back its earlier writes. Reads the primary.
 */
@ApplicationScoped
public class SpaceLimits {
    private static final String SELECT_RESTRICTIONS =
            """
            SELECT s.closed_reason, l.members, l.open_proposals, l.invitations_per_day
            FROM space s LEFT JOIN space_limits l ON l.space_id = s.id WHERE s.id = ?\
            """;
    private static final String COUNT_MEMBERS =
            "SELECT COUNT(*) FROM membership WHERE space_id = ? AND state = 'ACTIVE'";
    private static final String COUNT_INVITATIONS =
            """
            SELECT COUNT(*) FROM invitation
            WHERE space_id = ? AND sent_at > ? AND kind <> 'LINK'\
            """;
    private static final Duration DAY = Duration.ofDays(1);

    private final Primary primary;
    private final LimitConfig defaults;
    private final MemberQuota memberQuota = new MemberQuota();
    private final Clock clock;

    SpaceLimits(Primary primary, LimitConfig defaults, Clock clock) {
        this.primary = primary;
        this.defaults = defaults;
        this.clock = clock;
    }

    /** Returns the limits and closed state of a space; empty if it does not exist. */
    public Optional<SpaceRestrictions> find(UUID spaceId) {
        return Sql.of(SELECT_RESTRICTIONS, spaceId).first(primary, this::terms);
    }

    /** The limits that apply unless operators override them for a space. */
    public Limits defaults() {
        return new Limits(
                defaults.members(), defaults.openProposals(), defaults.invitationsPerDay());
    }

    /**
     * Requires that the space is open.
     *
     * @throws ProblemException {@code space-closed}
     */
    public void requireOpen(UUID spaceId) {
        limitsOfOpenSpace(spaceId);
    }

    /**
     * Requires that the space is open and can have one more member. The caller must hold the roster
     * lock, which serializes changes to the space's members.
     *
     * @throws ProblemException {@code space-closed} or {@code space-limit-reached}
     */
    @Transactional(TxType.MANDATORY)
    public void requireRoomForMember(UUID spaceId) {
        int max = limitsOfOpenSpace(spaceId).members();
        Instant now = clock.instant();
        if (!memberQuota.tryTakeSlot(spaceId, max, now)) {
            int members = count(Sql.of(COUNT_MEMBERS, spaceId));
            if (members >= max) {
                throw new ProblemException(limitReached("members", max, "members"));
            }
            memberQuota.reserveShare(spaceId, max, members, now);
        }
    }

    /**
     * Requires that the space is open and has not invited too many people in the last 24 hours.
     * Call it after writing invitations: it counts them too.
     *
     * @throws ProblemException {@code space-closed} or {@code space-limit-reached}
     */
    @Transactional(TxType.MANDATORY)
    public void requireWithinInvitationLimit(UUID spaceId) {
        int max = limitsOfOpenSpace(spaceId).invitationsPerDay();
        if (invitedToday(spaceId) > max) {
            throw new ProblemException(
                    limitReached("invitationsPerDay", max, "invitations in 24 hours"));
        }
    }

    /**
     * How many more people the space can invite today.
     *
     * @throws ProblemException {@code space-closed}
     */
    @Transactional(TxType.MANDATORY)
    public int invitationsLeft(UUID spaceId) {
        return Math.max(0, limitsOfOpenSpace(spaceId).invitationsPerDay() - invitedToday(spaceId));
    }

    private int invitedToday(UUID spaceId) {
        return count(Sql.of(COUNT_INVITATIONS, spaceId, clock.instant().minus(DAY)));
    }

    /** The error response for a request to a closed space. */
    static Problem closedProblem(String reason) {
        return UserProblem.SPACE_CLOSED
                .with("An operator of the platform has closed this space: " + reason)
                .and("reason", reason);
    }

    private static Problem limitReached(String limit, int max, String counted) {
        return UserProblem.SPACE_LIMIT_REACHED
                .with(
                        "This space can have at most %d %s. Ask the operators of the platform for more."
                                .formatted(max, counted))
                .and("limit", limit)
                .and("most", max);
    }

    private Limits limitsOfOpenSpace(UUID spaceId) {
        SpaceRestrictions terms =
                find(spaceId).orElseGet(() -> new SpaceRestrictions(null, defaults()));
        String reason = terms.closedReason();
        if (reason != null) {
            throw new ProblemException(closedProblem(reason));
        }
        return terms.limits();
    }

    private int count(Sql select) {
        return select.first(primary, row -> row.getInt(1)).orElse(0);
    }

    private SpaceRestrictions terms(ResultSet row) throws SQLException {
        return new SpaceRestrictions(
                row.getString("closed_reason"),
                new Limits(
                        limit(row, "members", defaults.members()),
                        limit(row, "open_proposals", defaults.openProposals()),
                        limit(row, "invitations_per_day", defaults.invitationsPerDay())));
    }

    private static int limit(ResultSet row, String column, int defaultValue) throws SQLException {
        return Objects.requireNonNullElse(Columns.integerOrNull(row, column), defaultValue);
    }
}
