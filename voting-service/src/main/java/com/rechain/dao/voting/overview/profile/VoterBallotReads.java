package com.rechain.dao.voting.overview.profile;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.VoteTitleLookup;
import com.rechain.dao.voting.box.ballot.ChoiceText;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the visible ballots of a voter in a space, newest first. */
@ApplicationScoped
class VoterBallotReads {
    private static final String CAST =
            """
            SELECT ballot.proposal_id, box.space_id, box.choices, box.rules, box.rules_hash, box.starts_at,
                COALESCE(box.scheduled_ends_at, box.ends_at), box.published_at, box.labels, box.meeting,
                box.state, box.outcome, box.ends_at, box.title, ballot.choice, ballot.weight, ballot.cast_at,
                revision.reason, electorate.weight_decimals, electorate.weight_unit
            FROM ballot STRAIGHT_JOIN box ON box.proposal_id = ballot.proposal_id
            STRAIGHT_JOIN electorate ON electorate.proposal_id = ballot.proposal_id
            STRAIGHT_JOIN ballot_revision revision ON revision.proposal_id = ballot.proposal_id
                AND revision.voter_id = ballot.voter_id AND revision.revision = ballot.revision
            WHERE ballot.voter_id = ? AND box.space_id = ? AND NOT box.rehearsal AND ballot.cast_at <= ?
                AND (ballot.cast_at < ? OR ballot.proposal_id < ?)
            ORDER BY ballot.cast_at DESC, ballot.proposal_id DESC LIMIT ?\
            """;
    private static final String LAST_VOTES =
            """
            SELECT entry.address, ballot.revision FROM box FORCE INDEX (ix_box_state_space_ends_at)
            LEFT JOIN electorate_entry entry ON entry.proposal_id = box.proposal_id AND entry.voter_id = ?
            LEFT JOIN ballot FORCE INDEX (PRIMARY) ON ballot.proposal_id = box.proposal_id AND ballot.voter_id = ?
            WHERE box.state = 'CLOSED' AND box.space_id = ? ORDER BY box.ends_at DESC LIMIT 20\
            """;
    private static final Position NEWEST =
            new Position(Instant.parse("9999-12-31T23:59:59Z"), Ids.AFTER_ALL);

    /** The batch size of further reads, when hidden ballots have left the page short. */
    private static final int REFILL = 200;

    private final ReplicaReads reads;
    private final VoteTitleLookup titles;
    private final Clock clock;

    VoterBallotReads(ReplicaReads reads, VoteTitleLookup titles, Clock clock) {
        this.reads = reads;
        this.titles = titles;
        this.clock = clock;
    }

    private record Position(Instant firstCastAt, UUID proposalId) {}

    private record BallotWithVote(
            Position position,
            Box box,
            BoxStatus status,
            @Nullable String title,
            String choice,
            @Nullable String reason,
            String weight,
            WeightScale scale) {
        boolean isVisible() {
            return !box.rules().isSecret()
                    && !Box.isInUrn(choice)
                    && (!box.hidesUntilClose() || status.isUnsealed());
        }
    }

    /** One page of ballots. The caller must have checked that the reader may see the space. */
    Page<VoterBallot> page(UUID voterId, UUID spaceId, int limit, @Nullable String cursor) {
        Cursor after = cursor == null ? null : Cursor.decode(cursor, 2);
        Position from = after == null ? NEWEST : new Position(after.instant(0), after.uuid(1));
        Page<BallotWithVote> page =
                Page.of(
                        reads.read(connection ->
                                visible(connection, voterId, spaceId, from, limit + 1)),
                        limit,
                        last ->
                                Cursor.encode(
                                        last.position().firstCastAt(),
                                        last.position().proposalId()));
        Map<UUID, String> found =
                titles.fetchAndStore(
                        page.items().stream()
                                .filter(cast -> cast.title() == null)
                                .map(cast -> cast.box().proposalId())
                                .toList());
        return page.map(cast -> view(cast, found));
    }

    /**
     * Participation in the last 20 closed votes; empty unless the voter was in the electorate of
     * one as a token holder or delegate.
     */
    Optional<Participation> participation(UUID voterId, UUID spaceId) {
        record Vote(boolean isListed, boolean hasBallot) {}
        Sql select = Sql.of(LAST_VOTES, voterId, voterId, spaceId);
        List<Vote> last =
                reads.read(c ->
                        select.list(
                                c, row -> new Vote(row.getBytes(1) != null, row.getInt(2) > 0)));
        int eligible = (int) last.stream().filter(Vote::isListed).count();
        int voted = (int) last.stream().filter(Vote::hasBallot).count();
        return eligible == 0 ? Optional.empty() : Optional.of(new Participation(voted, eligible));
    }

    /**
     * Keeps reading until the page is full: a short page would reveal that hidden ballots exist.
     */
    private static List<BallotWithVote> visible(
            Connection connection, UUID voterId, UUID spaceId, Position from, int count)
            throws SQLException {
        List<BallotWithVote> visible = new ArrayList<>();
        Position after = from;
        for (int size = count; ; size = REFILL) {
            List<BallotWithVote> rows =
                    Sql.of(CAST, voterId, spaceId, after.firstCastAt(), after.firstCastAt())
                            .with(after.proposalId(), size)
                            .list(connection, VoterBallotReads::cast);
            rows.stream()
                    .filter(BallotWithVote::isVisible)
                    .limit(count - visible.size())
                    .forEach(visible::add);
            if (visible.size() == count || rows.size() < size) {
                return visible;
            }
            after = rows.getLast().position();
        }
    }

    private VoterBallot view(BallotWithVote cast, Map<UUID, String> foundTitles) {
        UUID id = cast.box().proposalId();
        return new VoterBallot(
                id,
                cast.title() == null ? foundTitles.get(id) : cast.title(),
                cast.status().nameAt(clock.instant()),
                cast.status().endsAt(),
                cast.choice(),
                ChoiceText.of(cast.box(), cast.choice()),
                cast.reason(),
                cast.weight(),
                cast.scale().decimals(),
                cast.scale().unit(),
                cast.position().firstCastAt());
    }

    private static BallotWithVote cast(ResultSet row) throws SQLException {
        Box box = BoxRows.read(row);
        return new BallotWithVote(
                new Position(Columns.instant(row, "cast_at"), box.proposalId()),
                box,
                BoxRows.readStatus(row, box),
                row.getString("title"),
                row.getString("choice"),
                row.getString("reason"),
                row.getString("weight"),
                new WeightScale(row.getInt("weight_decimals"), row.getString("weight_unit")));
    }
}
