package com.rechain.dao.tally.verify.hostile;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.meeting.Attendance;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.power.Carried;
import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.power.Hop;
import com.rechain.dao.tally.power.Scope;
import com.rechain.dao.tally.record.EligibleVoter;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.RecordedBallot;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.secret.group.Scalars;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A vote of an {@link OperatedMeeting}. Its fields can be forged until the step that uses them. */
final class HallVote extends OperatedVote {

    final Map<UUID, BigInteger> own = new TreeMap<>(OperatedMeeting.WEIGHTS);
    final Map<UUID, UUID> holders;
    final List<UUID> excluded = new ArrayList<>();
    final List<UUID> removedRows = new ArrayList<>();
    final List<UUID> waivedBy = new ArrayList<>();
    String register = "as at the notice";
    VoteRecord opening;
    Instant heldAt;
    int invitees;
    OperatedElection election;
    Urn urn;
    private final OperatedMeeting meeting;
    private final List<Flow> flows = new ArrayList<>();
    private Attendance attendance;

    HallVote(OperatedMeeting meeting, UUID voteId, OperatedMeeting.Item item) {
        super(meeting.log, "{}");
        this.meeting = meeting;
        id = voteId;
        title = item.title();
        choices = item.choices();
        rules = item.rules();
        body = "";
        start = meeting.now;
        firstCast = start;
        scheduledEnd = start.plusSeconds(7_200);
        end = scheduledEnd;
        holders = new TreeMap<>(meeting.journal().proxiesAt(start));
        opening = MeetingRecords.opened(OperatedMeeting.ID, item.id(), id);
    }

    HallVote with(Consumer<HallVote> change) {
        change.accept(this);
        return this;
    }

    HallVote excluding(UUID memberId) {
        excluded.add(memberId);
        own.remove(memberId);
        holders.values().removeIf(memberId::equals);
        return this;
    }

    @Override
    HallVote open() {
        electorate.clear();
        own.forEach(this::freeze);
        meeting.append(opening);
        super.open();
        return this;
    }

    OperatedElection openInSecret(KeyCeremony group) {
        election = new OperatedElection(this, group, Scalars.random());
        return election;
    }

    HallVote cast(String choice, UUID... voters) {
        Stream.of(voters).forEach(voterId -> cast(voterId, choice));
        return this;
    }

    HallVote close() {
        moveEnd(start.plusSeconds(295), start.plusSeconds(300));
        meeting.now = end.plusSeconds(300);
        return this;
    }

    HallVote sheet(Map<UUID, String> rows, UUID... setAside) {
        append(MeetingRecords.paper(id, CEM, OperatedMeeting.DORA, end, rows, List.of(setAside)));
        rows.forEach(this::castOnPaper);
        return this;
    }

    /** The last of the numbers is that of the blanks. */
    HallVote urn(List<UUID> voters, long... numbers) {
        List<BigInteger> totals = LongStream.of(numbers).mapToObj(BigInteger::valueOf).toList();
        urn = new Urn(totals.subList(0, totals.size() - 1), totals.getLast());
        String hash =
                Sha256.hex(
                        append(
                                MeetingRecords.urn(
                                        id, CEM, OperatedMeeting.DORA, end, voters, urn)));
        voters.forEach(voterId -> castOnPaper(voterId, Urn.choice(hash)));
        return this;
    }

    void castOnPaper(UUID voterId, String choice) {
        firstCast = end.minusSeconds(log.entries.size());
        cast(voterId, choice);
    }

    HallVote attend(UUID... invented) {
        Set<UUID> there = new HashSet<>(meeting.journal().inDuring(start, end));
        ballots.forEach((voterId, ballot) -> there.add(castBy.getOrDefault(ballot, voterId)));
        there.addAll(List.of(invented));
        attendance = Attendance.of(own, flows, there);
        append(MeetingRecords.attended(id, attendance, meeting.file().size()));
        return this;
    }

    /** Closes and counts, without paper. */
    HallVote finish() {
        close().attend().certify();
        return this;
    }

    Count inUrn() {
        return ballots.values().stream()
                .filter(ballot -> !outsideUrn().contains(ballot))
                .map(ballot -> Count.ofOne(weightOf(ballot)))
                .reduce(Count.ZERO, Count::plus);
    }

    @Override
    Decision decide(Tally tally) {
        return urn == null ? super.decide(tally) : urn.decide(rules, tally, inUrn(), eligible());
    }

    @Override
    Decision decide(Sums decrypted) {
        return urn == null
                ? super.decide(decrypted)
                : urn.decide(rules, decrypted, inUrn(), eligible());
    }

    @Override
    BigInteger weightOf(RecordedBallot ballot) {
        return Carried.by(own, flows, ballots.keySet()).get(ballot.voterId());
    }

    @Override
    Eligibility eligible() {
        return attendance == null
                ? super.eligible()
                : super.eligible()
                        .withAttendance(attendance.present())
                        .withProxyBallots(
                                super.eligible().proxyBallots()
                                        + ballots.values().stream()
                                                .filter(castBy::containsKey)
                                                .count());
    }

    @Override
    String append(VoteRecord record) {
        if (!meeting.isOfEarlierVersion) {
            addLaterFields(record);
        }
        return super.append(
                meeting.forged(
                        switch (record.kind()) {
                            case PUBLISHED ->
                                    MeetingRecords.published(record, OperatedMeeting.ID, heldAt);
                            case ELECTORATE ->
                                    MeetingRecords.electorate(
                                            record.with("invitees", invitees),
                                            excluded,
                                            meeting.file().size());
                            default -> record;
                        }));
    }

    @Override
    Map<String, String> files() {
        Map<String, String> files = super.files();
        files.put("flows.jsonl", lines(flows.stream().map(Flow::canonical)));
        files.remove("README.html");
        if (files.get("records.jsonl").contains("CANCELED")) {
            files.keySet()
                    .removeIf(name -> !name.endsWith(".txt") && !name.equals("records.jsonl"));
        }
        return files;
    }

    private void addLaterFields(VoteRecord record) {
        switch (record.kind()) {
            case ELECTORATE ->
                    record.with("registerHash", Sha256.hex(register))
                            .with(
                                    "excludedWeight",
                                    excluded.stream()
                                            .map(OperatedMeeting.WEIGHTS::get)
                                            .reduce(BigInteger.ZERO, BigInteger::add));
            case ATTENDED ->
                    record.withAll("removedRows", removedRows.stream().map(UUID::toString).toList())
                            .withAll("waivedBy", waivedBy.stream().map(UUID::toString).toList());
            case CANCELED -> record.with("by", ADA);
            default -> {}
        }
    }

    private void freeze(UUID voterId, BigInteger weight) {
        MerkleTree sources = new MerkleTree();
        weights.put(voterId, weight);
        holders.forEach((giverId, holderId) -> {
            if (holderId.equals(voterId)) {
                flows.add(
                        new Flow(
                                giverId,
                                List.of(
                                        new Hop(
                                                holderId,
                                                new Scope.Proposal(id),
                                                Delegation.WHOLE)),
                                own.get(giverId)));
                sources.append(flows.getLast().leafHash());
                weights.merge(voterId, own.get(giverId), BigInteger::add);
            }
        });
        electorate.add(
                new EligibleVoter(
                        voterId,
                        weight,
                        weights.get(voterId).subtract(weight),
                        sources.size() == 0 ? null : HexFormat.of().formatHex(sources.root())));
    }
}
