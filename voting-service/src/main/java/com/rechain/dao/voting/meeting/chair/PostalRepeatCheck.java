package com.rechain.dao.voting.meeting.chair;

import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.Boxes;
import com.rechain.dao.voting.box.meeting.FloorState;
import com.rechain.dao.voting.box.paper.ConfirmedSheet;
import com.rechain.dao.voting.box.paper.UrnCount;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/**
 * Lets a postal meeting repeat a secret vote on paper, if it had too few online ballots to decrypt.
 */
@ApplicationScoped
class PostalRepeatCheck {
    private static final Set<BoxState> COUNTED =
            Set.of(BoxState.TALLYING, BoxState.DECRYPTING, BoxState.CLOSED);

    private final Boxes boxes;
    private final Primary primary;

    PostalRepeatCheck(Boxes boxes, Primary primary) {
        this.boxes = boxes;
        this.primary = primary;
    }

    /**
     * Checks the item's votes so far. proposal-service checks the office, the kind and the time.
     */
    void requireAllowed(FloorState floor, MeetingsApi.Opening opening) {
        List<Box> votes =
                floor
                        .meeting()
                        .item(opening.subjectId())
                        .map(MeetingItem::votes)
                        .orElse(List.of())
                        .stream()
                        .map(MeetingVote::proposalId)
                        .flatMap(id -> boxes.find(id).stream())
                        .toList();
        if (votes.isEmpty()
                || !opening.excluded().isEmpty()
                || !primary.call(connection -> lackResult(connection, votes))) {
            throw floor.refusal(
                    "A postal vote is repeated only on paper and for all members, after it was counted without paper and had too few secret online ballots for a result.");
        }
    }

    private static boolean lackResult(Connection connection, List<Box> votes) throws SQLException {
        for (Box repeat : votes.subList(1, votes.size())) {
            if (COUNTED.contains(state(connection, repeat))
                    || ConfirmedSheet.find(connection, repeat).isPresent()) {
                return false;
            }
        }
        Box first = votes.getFirst();
        return state(connection, first) == BoxState.CLOSED
                && UrnCount.hasTooFewOnline(connection, first);
    }

    private static BoxState state(Connection connection, Box vote) throws SQLException {
        return BoxRows.status(connection, vote.proposalId()).orElseThrow().state();
    }
}
