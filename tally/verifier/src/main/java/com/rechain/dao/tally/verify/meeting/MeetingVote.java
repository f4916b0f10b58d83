package com.rechain.dao.tally.verify.meeting;

import com.rechain.dao.tally.meeting.Attendance;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.check.ElectorateCheck;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.RecordCheck;
import com.rechain.dao.tally.verify.check.RecordCheck.Logged;
import com.rechain.dao.tally.verify.check.ShownVote;
import java.math.BigInteger;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A vote held in a meeting. Checks its exclusions, proxies and attendance, using only the vote's
 * own archive.
 *
 * @param own each voter's own weight
 * @param invitees the voters who were invited but not yet members at the start
 * @param flows the weight delegated to proxy holders
 * @param voters the members who have a ballot
 */
public record MeetingVote(
        ShownVote shown,
        RecordCheck records,
        Map<UUID, BigInteger> own,
        Set<UUID> invitees,
        List<Flow> flows,
        Set<UUID> voters) {

    /** Runs the checks. Empty for a vote outside a meeting, which must have no meeting data. */
    public static Optional<MeetingVote> check(
            ShownVote shown,
            RecordCheck records,
            ElectorateCheck electorate,
            Set<UUID> voters,
            Findings findings) {
        if (records.field(Kind.PUBLISHED, "meetingId").isMissingNode()) {
            findings.require(
                    !shown.rules().needsMeeting()
                            && records.all(Kind.ATTENDED).isEmpty()
                            && records.field(Kind.PUBLISHED, "heldAt").isMissingNode()
                            && records.field(Kind.ELECTORATE, "excluded").isMissingNode(),
                    "The vote has rules or records of a meeting, and belongs to none.");
            return Optional.empty();
        }
        Set<UUID> invitees = new HashSet<>(electorate.invitees());
        records.all(Kind.INVITEE_ADMITTED)
                .forEach(admitted -> invitees.add(Fields.id(admitted.fields(), "voterId")));
        MeetingVote vote =
                new MeetingVote(
                        shown,
                        records,
                        electorate.ownWeights(),
                        invitees,
                        electorate.flows(),
                        voters);
        vote.checkHeldAt(findings);
        vote.checkExcluded(findings);
        vote.checkProxies(findings);
        records.only(Kind.ATTENDED).ifPresent(attended -> vote.checkAttendance(attended, findings));
        return Optional.of(vote);
    }

    public Attendance attendance() {
        return Attendance.of(own, flows, Set.copyOf(ids(Kind.ATTENDED, "inPerson")));
    }

    /** The people who cast a ballot, for themselves or as a proxy holder. */
    Set<UUID> senders() {
        return voters.stream()
                .map(id -> records.castBy().getOrDefault(id, id))
                .collect(Collectors.toSet());
    }

    boolean hasOwnBallot(UUID memberId) {
        return voters.contains(memberId) && !records.castBy().containsKey(memberId);
    }

    /** When a paper vote was really held; present only if it was entered afterwards. */
    Optional<Instant> heldAt() {
        return Optional.of(records.field(Kind.PUBLISHED, "heldAt"))
                .filter(field -> !field.isMissingNode())
                .map(field -> Instant.parse(field.asText()));
    }

    Instant start() {
        return heldAt().orElse(shown.frame().startsAt());
    }

    Instant end() {
        return heldAt().orElse(shown.frame().endsAt());
    }

    List<UUID> ids(Kind kind, String field) {
        return records.all(kind).stream()
                .flatMap(one -> Fields.ids(one.fields(), field).stream())
                .toList();
    }

    private void checkHeldAt(Findings findings) {
        if (heldAt().isPresent()) {
            findings.require(
                    shown.rules().allowsPaper() && !start().isAfter(shown.frame().startsAt()),
                    "A vote can be entered afterwards only with paper, and for an earlier time.");
            findings.note("The vote was held at %s, and entered afterwards.", start());
        }
    }

    private void checkExcluded(Findings findings) {
        for (UUID memberId : ids(Kind.ELECTORATE, "excluded")) {
            if (findings.require(
                    !own.containsKey(memberId),
                    "%s is excluded, and has a vote or holds a proxy.",
                    memberId)) {
                findings.note("%s is excluded from this vote.", memberId);
            }
        }
    }

    private void checkProxies(Findings findings) {
        long limit = shown.rules().mostOwners();
        for (Flow flow : flows) {
            findings.require(
                    flow.path().size() == 1
                            && flow.amount().signum() > 0
                            && (limit == 0 || flow.amount().equals(own.get(flow.ownerId()))),
                    "The proxy of %s is split, or was passed on.",
                    flow.ownerId());
        }
        flows.stream()
                .collect(Collectors.groupingBy(Flow::targetId, Collectors.counting()))
                .forEach((holderId, held) ->
                        findings.require(
                                limit == 0 || held <= limit,
                                "%s holds %d proxies, and the limit is %d.",
                                holderId,
                                held,
                                limit));
    }

    private void checkAttendance(Logged attended, Findings findings) {
        Attendance counted = attendance();
        Attendance logged =
                new Attendance(
                        ids(Kind.ATTENDED, "inPerson"),
                        ids(Kind.ATTENDED, "represented"),
                        MeetingRecords.present(attended.fields().toString()));
        findings.require(
                counted.equals(logged) && Set.copyOf(counted.inPerson()).containsAll(senders()),
                "The attendance does not follow from the electorate, the proxies and the ballots.");
        findings.require(
                Stream.of(Kind.SECRET_TALLY, Kind.RESULT)
                        .flatMap(kind -> records.all(kind).stream())
                        .allMatch(count -> count.number() > attended.number()),
                "The attendance was logged after the count.");
        List<UUID> waivedBy = ids(Kind.ATTENDED, "waivedBy");
        findings.require(
                waivedBy.isEmpty()
                        || (shown.rules().allowsPaper() && records.all(Kind.PAPER).isEmpty()),
                "The vote was counted without paper, and has a sheet or allows none.");
        if (!waivedBy.isEmpty()) {
            findings.note("It was counted without paper, as decided by %s.", waivedBy);
        }
        findings.note(
                "%,d members were present or represented, with the weight %s.",
                counted.present().voters(), records.inVotes(counted.present().weight()));
    }
}
