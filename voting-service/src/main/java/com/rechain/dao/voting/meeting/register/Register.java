package com.rechain.dao.voting.meeting.register;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.meeting.Attendance;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.rules.QuorumRule;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * A space's members and invitees with their weights, from which a meeting's attendance is computed.
 */
record Register(Map<UUID, ElectorateApi.RegisterEntry> people, WeightScale scale) {
    /** The current attendance. It counts people if every item gives each member one vote. */
    FloorAttendance attendance(MeetingFloorState floor) {
        boolean isOneEach = isOneVoteEach(floor.meeting());
        WeightScale shown = isOneEach ? WeightScale.PLAIN : scale;
        Map<UUID, BigInteger> own = new HashMap<>();
        people.forEach((id, person) -> own.put(id, new BigInteger(person.weight())));
        if (isOneEach) {
            own.replaceAll((_, weight) -> weight.min(BigInteger.ONE));
        }
        Eligible all =
                new Eligible(
                        own.values().stream().reduce(BigInteger.ZERO, BigInteger::add),
                        own.values().stream().filter(weight -> weight.signum() > 0).count());
        Attendance attending =
                Attendance.of(own, floor.desk().proxyHolders(), floor.desk().present());
        int shift = floor.meeting().weightDecimals() - shown.decimals();
        Optional<QuorumNeed> need =
                quorum(floor.meeting()).flatMap(rule -> QuorumNeed.of(rule, all, shift));
        return new FloorAttendance(
                attending.present().voters(),
                inPerson(attending),
                attending.represented().size(),
                attending.present().weight().toString(),
                all.voters(),
                all.weight().toString(),
                shown.decimals(),
                shown.unit(),
                need.map(one ->
                                one.isReached(
                                        attending.present().voters(),
                                        inPerson(attending),
                                        attending.present().weight()))
                        .orElse(null),
                need.orElse(null));
    }

    private static long inPerson(Attendance attending) {
        return attending.present().voters() - attending.represented().size();
    }

    private static Optional<QuorumRule> quorum(Meeting meeting) {
        ObjectNode quorum = meeting.details().quorum();
        return quorum != null
                        && Rules.parseWithDefaults(
                                        SystemName.BASIC, quorum.objectNode().set("quorum", quorum))
                                instanceof Parsed.Accepted<Rules>(Rules rules)
                ? Optional.of(rules.quorum())
                : Optional.empty();
    }

    private static boolean isOneVoteEach(Meeting meeting) {
        List<JsonNode> rules =
                meeting.items().stream()
                        .map(MeetingItem::voting)
                        .filter(Objects::nonNull)
                        .map(voting -> voting.rules())
                        .distinct()
                        .toList();
        return !rules.isEmpty()
                && rules.stream()
                        .allMatch(one -> Rules.parse(one).orElseThrow().oneMemberOneVote());
    }
}
