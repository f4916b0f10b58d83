package com.rechain.dao.voting.meeting.chair;

import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.meeting.MeetingOrder;
import com.rechain.dao.tally.meeting.MeetingOrder.Ending;
import com.rechain.dao.tally.meeting.MeetingOrder.Question;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.paper.UrnCount;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Checks that a postal meeting may repeat a secret vote on paper. That is allowed if the vote had
 * too few online ballots to decrypt.
 */
@ApplicationScoped
class PostalRepeatCheck {
    private static final Set<BoxState> RUNNING =
            Set.of(BoxState.WAITING, BoxState.OPEN, BoxState.AWAITING_PAPER);

    private final BallotBoxes boxes;
    private final Primary primary;

    PostalRepeatCheck(BallotBoxes boxes, Primary primary) {
        this.boxes = boxes;
        this.primary = primary;
    }

    /**
     * Checks the item's votes so far. proposal-service checks the office, the kind and the time.
     */
    void requireAllowed(MeetingFloorState floor, MeetingsApi.Opening opening) {
        Optional<MeetingItem> item = floor.meeting().item(opening.subjectId());
        List<Box> votes =
                item.map(MeetingItem::votes).orElse(List.of()).stream()
                        .flatMap(vote -> boxes.find(vote.proposalId()).stream())
                        .toList();
        Set<UUID> excluded = Set.copyOf(item.map(MeetingItem::nextExcluded).orElse(List.of()));
        if (!excluded.equals(Set.copyOf(opening.excluded()))
                || !primary.call(
                        connection -> allowsRepeat(connection, opening.subjectId(), votes))) {
            throw floor.refusal(
                    "A postal vote is repeated only on paper and for the same members, after it was counted without paper and had too few secret online ballots for a result.");
        }
    }

    private static boolean allowsRepeat(Connection connection, UUID itemId, List<Box> votes)
            throws SQLException {
        MeetingOrder order = new MeetingOrder();
        order.notice(true);
        order.officers();
        for (Box vote : votes) {
            boolean isRepeat = !vote.equals(votes.getFirst());
            BoxState state = BoxRows.status(connection, vote.proposalId()).orElseThrow().state();
            // Skip a repeat that is still running, so that a retried request continues with it.
            if (!isRepeat || !RUNNING.contains(state)) {
                order.opened(itemId, vote.proposalId(), Question.MOTION, isRepeat);
            }
            if (state == BoxState.CANCELED) {
                order.ended(vote.proposalId(), Ending.CANCELED);
            } else if (state == BoxState.CLOSED) {
                order.ended(
                        vote.proposalId(),
                        UrnCount.hasTooFewOnline(connection, vote)
                                ? Ending.SEALED
                                : Ending.DECIDED);
            }
        }
        return order.opened(itemId, Ids.next(), Question.MOTION, true).isEmpty();
    }
}
