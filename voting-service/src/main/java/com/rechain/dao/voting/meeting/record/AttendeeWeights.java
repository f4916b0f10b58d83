package com.rechain.dao.voting.meeting.record;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Gatherers;

/**
 * The attendees' own weights, each from the meeting's last vote that froze it. Later changes to the
 * member register therefore do not change the minutes.
 */
record AttendeeWeights(WeightScale scale, List<MeetingRecord.Attendee> attendees) {

    private static final int IDS_PER_QUERY = 1_000;
    private static final String WEIGHTS =
            "SELECT voter_id, own_weight FROM electorate_entry WHERE proposal_id = ? AND voter_id IN ";

    /** Reads the weights. Uses one-member-one-vote votes only if the meeting has no others. */
    static AttendeeWeights read(Connection connection, List<Box> votes, Set<UUID> people)
            throws SQLException {
        List<Box> weighted = votes.stream().filter(box -> !box.rules().oneMemberOneVote()).toList();
        SortedMap<UUID, MeetingRecord.Attendee> found = new TreeMap<>();
        WeightScale shown = WeightScale.PLAIN;
        for (Box box : (weighted.isEmpty() ? votes : weighted).reversed()) {
            List<UUID> missing = people.stream().filter(id -> !found.containsKey(id)).toList();
            if (missing.isEmpty()) {
                break;
            }
            WeightScale frozen = ElectorateRows.scale(connection, box.proposalId());
            if (found.isEmpty() || frozen.equals(shown)) {
                shown = frozen;
                add(connection, box, missing, found);
            }
        }
        return new AttendeeWeights(shown, List.copyOf(found.values()));
    }

    private static void add(
            Connection connection,
            Box box,
            List<UUID> people,
            Map<UUID, MeetingRecord.Attendee> found)
            throws SQLException {
        for (List<UUID> some :
                people.stream().gather(Gatherers.windowFixed(IDS_PER_QUERY)).toList()) {
            Sql.of(WEIGHTS, box.proposalId())
                    .inList(some)
                    .list(
                            connection,
                            row -> new MeetingRecord.Attendee(Columns.id(row, 1), row.getString(2)))
                    .forEach(one -> found.put(one.memberId(), one));
        }
    }
}
