package com.rechain.dao.voting.overview.myvotes;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.Phase;
import com.rechain.dao.voting.box.VoteTitleLookup;
import com.rechain.dao.voting.box.ballot.ChoiceText;
import jakarta.enterprise.context.ApplicationScoped;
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

/** Lists the votes on which a person has voted, by the time of the first ballot, newest first. */
@ApplicationScoped
public class MyVotes {
    private static final String CAST =
            """
            SELECT ballot.proposal_id, box.space_id, box.title, ballot.choice, ballot.cast_at,
                box.state, box.outcome, box.starts_at, box.ends_at, box.stopped_as
            FROM ballot STRAIGHT_JOIN box ON box.proposal_id = ballot.proposal_id
            WHERE ballot.voter_id = ? AND NOT box.rehearsal AND ballot.cast_at <= ?
                AND (ballot.cast_at < ? OR ballot.proposal_id < ?)
            ORDER BY ballot.cast_at DESC, ballot.proposal_id DESC LIMIT ?\
            """;
    private static final int DECIDED_ON_A_PAGE = 5;
    private static final Instant END_OF_TIME = Instant.parse("9999-12-31T23:59:59Z");

    private final ReplicaReads reads;
    private final BallotBoxes boxes;
    private final VoteTitleLookup titles;
    private final Clock clock;

    MyVotes(ReplicaReads reads, BallotBoxes boxes, VoteTitleLookup titles, Clock clock) {
        this.reads = reads;
        this.boxes = boxes;
        this.titles = titles;
        this.clock = clock;
    }

    record BallotInVote(
            BoxStatus box,
            UUID spaceId,
            @Nullable String title,
            String choice,
            Instant firstCastAt,
            @Nullable String stoppedAs) {

        UUID proposalId() {
            return box.proposalId();
        }
    }

    Page<MyVote> list(UUID voterId, int limit, @Nullable String cursor) {
        Cursor after = cursor == null ? null : Cursor.decode(cursor, 2);
        Instant castAt = after == null ? END_OF_TIME : after.instant(0);
        UUID proposalId = after == null ? Ids.AFTER_ALL : after.uuid(1);
        List<BallotInVote> rows =
                reads.read(connection ->
                        Sql.of(CAST, voterId, castAt, castAt, proposalId, limit + 1)
                                .list(connection, MyVotes::cast));
        return page(rows, limit);
    }

    /** Builds a page from sorted rows. An extra row beyond the limit means that more follow. */
    Page<MyVote> page(List<BallotInVote> rows, int limit) {
        Page<BallotInVote> page =
                Page.of(rows, limit, last -> Cursor.encode(last.firstCastAt(), last.proposalId()));
        Map<UUID, String> missing =
                titles.fetchAndStore(
                        page.items().stream()
                                .filter(cast -> cast.title() == null)
                                .map(BallotInVote::proposalId)
                                .toList());
        Instant now = clock.instant();
        return page.map(cast -> view(cast, missing.get(cast.proposalId()), now));
    }

    /** Keeps all ballots in open votes and the first five others, for the start page. */
    List<BallotInVote> withFewDecided(List<BallotInVote> ballots) {
        Instant now = clock.instant();
        List<BallotInVote> kept = new ArrayList<>();
        int decided = 0;
        for (BallotInVote cast : ballots) {
            if (cast.box().phaseAt(now) == Phase.ACTIVE || ++decided <= DECIDED_ON_A_PAGE) {
                kept.add(cast);
            }
        }
        return kept;
    }

    /** The start page shows the meeting instead of such a vote. */
    boolean isOpenInAMeeting(MyVote vote) {
        return vote.state().equals(Phase.ACTIVE.name()) && vote.meeting() != null;
    }

    private MyVote view(BallotInVote cast, @Nullable String title, Instant now) {
        Optional<Box> found = boxes.find(cast.proposalId());
        return new MyVote(
                cast.proposalId(),
                cast.spaceId(),
                cast.title() == null ? title : cast.title(),
                cast.choice(),
                found.map(box -> ChoiceText.of(box, cast.choice())).orElse(cast.choice()),
                cast.firstCastAt(),
                cast.box().nameAt(now),
                cast.stoppedAs(),
                cast.box().endsAt(),
                found.map(Box::meeting).orElse(null));
    }

    private static BallotInVote cast(ResultSet row) throws SQLException {
        return new BallotInVote(
                new BoxStatus(
                        Columns.id(row, 1),
                        BoxState.valueOf(row.getString(6)),
                        row.getString(7),
                        Columns.instant(row, 8),
                        Columns.instant(row, 9)),
                Columns.id(row, 2),
                row.getString(3),
                row.getString(4),
                Columns.instant(row, 5),
                row.getString(10));
    }
}
