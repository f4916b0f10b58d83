package com.rechain.dao.tally.verify.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.ArchivePage;
import com.rechain.dao.tally.record.BallotLabel;
import com.rechain.dao.tally.record.CertifiedResult;
import com.rechain.dao.tally.record.EligibleVoter;
import com.rechain.dao.tally.record.HolderBallot;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.RecordedBallot;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.system.SecretSystem;
import com.rechain.dao.tally.system.VotingSystem;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A vote for or against, in the hands of an operator who can take each step honestly or not. Ada
 * has the weight 4, Bob has 2 and the 1 that Dan delegates, and Cem has 1.
 */
class OperatedVote {
    static final UUID ID = UUID.fromString("0198f6a2-7c00-7000-8000-5a17c3e9b001");
    static final UUID ADA = new UUID(0xa, 1);
    static final UUID BOB = new UUID(0xb, 1);
    static final UUID CEM = new UUID(0xc, 1);
    static final UUID DAN = new UUID(0xd, 1);
    static final UUID INVITEE = new UUID(0xe, 1);
    static final Instant START = Instant.parse("2026-12-20T18:00:00Z");
    static final Instant END = Instant.parse("2026-12-24T18:00:00Z");
    static final List<String> CHOICES = List.of("For", "Against", "Abstain");
    private static final String FLOW =
            "{\"amount\":\"1\",\"ownerId\":\"%s\",\"path\":[{\"delegateId\":\"%s\"}]}";

    final SignedLog log;
    Rules rules;
    UUID id = ID;
    String title = "Plant <forty> trees?";
    String body = "Along the harbour & the \"old\" road.";
    List<String> choices = CHOICES;
    Instant start = START;
    Instant scheduledEnd = END;

    /** The entries, the records and each voter's ballot that the archive shows. */
    final List<LogEntry> shown = new ArrayList<>();

    final List<String> records = new ArrayList<>();
    final Map<UUID, RecordedBallot> ballots = new LinkedHashMap<>();
    final List<RecordedBallot> replaced = new ArrayList<>();

    /** The proxy holders whom receipts name. */
    final Map<RecordedBallot, UUID> castBy = new HashMap<>();

    final Map<UUID, BigInteger> weights = new HashMap<>();
    final List<EligibleVoter> electorate = new ArrayList<>();

    /** Whether the vote is logged as the first format did it. */
    boolean isFormat1;

    /** The candidates whom the result leaves out. */
    List<Integer> withdrawn = List.of();

    /** The number of proxies without a vote that the log names, if it names one. */
    private Integer proxies;

    boolean isReaddressed;

    Instant end = END;
    Instant firstCast = START;
    private final String flow;
    private String result;

    OperatedVote(SignedLog log, String rules) {
        this(log, rules, DAN);
    }

    OperatedVote(SignedLog log, String rules, UUID delegator) {
        flow = FLOW.formatted(delegator, BOB);
        this.log = log;
        this.rules =
                Rules.parseWithDefaults(
                                rules.contains("seats") ? SystemName.APPROVAL : SystemName.BASIC,
                                Messages.parse(rules))
                        .orElseThrow();
        String sources = HexFormat.of().formatHex(MerkleTree.leafHash(flow.getBytes(UTF_8)));
        electorate.add(new EligibleVoter(ADA, BigInteger.valueOf(4), BigInteger.ZERO, null));
        electorate.add(new EligibleVoter(BOB, BigInteger.TWO, BigInteger.ONE, sources));
        Stream.of(CEM, DAN, INVITEE)
                .limit(this.rules.inviteesEligible() ? 3 : 2)
                .forEach(id ->
                        electorate.add(
                                new EligibleVoter(id, BigInteger.ONE, BigInteger.ZERO, null)));
        electorate.forEach(voter ->
                weights.put(voter.voterId(), voter.ownWeight().add(voter.receivedWeight())));
    }

    OperatedVote inFormat1() {
        isFormat1 = true;
        return this;
    }

    /** Bob has only what Dan delegates. */
    OperatedVote withBobAsProxy(Integer logged) {
        electorate.set(
                1,
                new EligibleVoter(
                        BOB, BigInteger.ZERO, BigInteger.ONE, electorate.get(1).sourcesRoot()));
        weights.put(BOB, BigInteger.ONE);
        proxies = logged;
        return this;
    }

    OperatedVote withdraw(int choice, Instant at) {
        withdrawn = List.of(choice);
        append(
                new VoteRecord(VoteRecord.Kind.CANDIDATE_WITHDRAWN, id)
                        .with("choice", choice)
                        .with("at", at)
                        .with("by", ADA));
        return this;
    }

    OperatedVote open() {
        VoteRecord published =
                new VoteRecord(VoteRecord.Kind.PUBLISHED, id)
                        .with("spaceId", ADA)
                        .with("title", title)
                        .with("bodyHash", Sha256.hex(body))
                        .withAll("choices", choices)
                        .with("rulesHash", rules.hash())
                        .with("startsAt", start)
                        .with("endsAt", scheduledEnd);
        VoteRecord frozen = electorateRecord();
        if (proxies != null) {
            frozen.with("proxies", proxies);
        }
        append(isFormat1 ? published : published.with(VoteRecord.LOG_FORMAT, 2));
        append(isFormat1 ? frozen : frozen.with("invitees", rules.inviteesEligible() ? 1 : 0));
        return this;
    }

    VoteRecord electorateRecord() {
        return new VoteRecord(VoteRecord.Kind.ELECTORATE, id)
                .with("merkleRoot", electorateRoot())
                .with("weightDecimals", 0)
                .with("weightUnit", null);
    }

    String leafOf(EligibleVoter voter) {
        return voter.canonical();
    }

    String hashOf(RecordedBallot ballot) {
        return castBy.containsKey(ballot)
                ? HolderBallot.hash(ballot, castBy.get(ballot))
                : ballot.hash();
    }

    String receiptOf(RecordedBallot ballot) {
        return castBy.containsKey(ballot)
                ? HolderBallot.receipt(ballot, hashOf(ballot), castBy.get(ballot))
                : ballot.receipt(ballot.hash());
    }

    String lineOf(RecordedBallot ballot) {
        return "{\"voterId\":\"%s\",\"choice\":%s,\"weight\":\"%s\",\"reason\":null,\"receipt\":%s}"
                .formatted(ballot.voterId(), ballot.choice(), weightOf(ballot), receiptOf(ballot));
    }

    OperatedVote admit(UUID inviteeId, UUID voterId) {
        weights.put(voterId, weights.get(inviteeId));
        VoteRecord admitted =
                new VoteRecord(VoteRecord.Kind.INVITEE_ADMITTED, id)
                        .with("inviteeId", inviteeId)
                        .with("voterId", voterId);
        append(isReaddressed ? admitted.with("readdressed", true) : admitted);
        return this;
    }

    OperatedVote cast(UUID voterId, String choice) {
        RecordedBallot ballot =
                ballot(
                        voterId,
                        choice,
                        ballots.containsKey(voterId) ? ballots.get(voterId).revision() + 1 : 1);
        if (!isFormat1) {
            label(voterId, ballot.revision(), hashOf(ballot));
        }
        return count(ballot);
    }

    RecordedBallot ballot(UUID voterId, String choice, int revision) {
        return new RecordedBallot(
                id,
                voterId,
                revision,
                choice,
                null,
                weights.get(voterId),
                rules.hash(),
                salt(),
                firstCast.plusSeconds(log.entries.size()));
    }

    /** Logs a ballot without its label, and counts it. */
    OperatedVote count(RecordedBallot ballot) {
        Optional.ofNullable(ballots.put(ballot.voterId(), ballot)).ifPresent(replaced::add);
        append(hashOf(ballot));
        return this;
    }

    void label(UUID voterId, int revision, String hash) {
        appendText(new BallotLabel(id, voterId, revision, salt(), hash).canonical());
    }

    /** Counts the ballots that the archive shows. */
    OperatedVote certify() {
        VotingSystem system = VotingSystem.of(rules.system());
        Tally tally = system.emptyTally(choices.size());
        outsideUrn()
                .forEach(ballot ->
                        tally.add(
                                ((BallotCheck.Valid)
                                                system.check(
                                                        Messages.parse(ballot.choice()),
                                                        choices.size(),
                                                        rules))
                                        .choice(),
                                Count.ofOne(weightOf(ballot))));
        return certify(decide(tally));
    }

    Decision decide(Tally tally) {
        return VotingSystem.of(rules.system()).decide(tally, choices.size(), rules, eligible());
    }

    Decision decide(Sums decrypted) {
        return SecretSystem.of(rules).decide(decrypted, rules, eligible());
    }

    List<RecordedBallot> outsideUrn() {
        return ballots.values().stream()
                .filter(ballot -> !ballot.choice().contains(Urn.FIELD))
                .toList();
    }

    BigInteger weightOf(RecordedBallot ballot) {
        return ballot.weight();
    }

    OperatedVote moveEnd(Instant at, Instant to) {
        end = to;
        append(MeetingRecords.endMoved(id, to, ADA, at));
        return this;
    }

    OperatedVote certify(Decision decision) {
        return certify(Ruling.counted(decision));
    }

    OperatedVote certify(Ruling ruling) {
        result = frame().document(eligible(), electorateRoot(), ruling);
        append(new VoteRecord(VoteRecord.Kind.RESULT, id).with("resultHash", Sha256.hex(result)));
        return this;
    }

    Eligibility eligible() {
        int without = proxies == null ? 0 : proxies;
        int byBob = ballots.containsKey(BOB) ? 1 : 0;
        return new Eligible(
                        electorate.stream()
                                .map(EligibleVoter::ownWeight)
                                .reduce(BigInteger.ZERO, BigInteger::add),
                        electorate.size() - without,
                        byBob)
                .withProxyBallots(Math.min(byBob, without))
                .withWithdrawn(withdrawn);
    }

    String electorateRoot() {
        MerkleTree tree = new MerkleTree();
        electorate.forEach(
                voter -> tree.append(MerkleTree.leafHash(leafOf(voter).getBytes(UTF_8))));
        return HexFormat.of().formatHex(tree.root());
    }

    static VoteRecord record(VoteRecord.Kind kind) {
        return new VoteRecord(kind, ID);
    }

    String append(VoteRecord record) {
        return appendText(record.canonical(salt()));
    }

    String appendText(String record) {
        records.add(record);
        append(Sha256.hex(record));
        return record;
    }

    void append(String hash) {
        log.entries.add(new LogEntry(id, hash));
        shown.add(log.entries.getLast());
    }

    /** Keeps the records with this text out of the archive. Their entries stay in it. */
    OperatedVote hide(String text) {
        records.removeIf(record -> record.contains(text));
        return this;
    }

    ObjectNode proposal() {
        ObjectNode proposal =
                Messages.object().put("id", id.toString()).put("title", title).put("body", body);
        choices.forEach(proposal.putArray("choices")::add);
        return proposal.put("endsAt", scheduledEnd.toString()).set("rules", rules.toJson());
    }

    /** The files of its archive. Before the result, that is the archive for trustees. */
    Map<String, String> files() {
        Map<String, String> files = new TreeMap<>(log.proving(shown));
        String document = result == null ? frame().withoutCount(electorateRoot()) : result;
        JsonNode parsed = Messages.parse(document);
        files.put(
                "vote.json",
                proposal()
                        .put("format", rules.chairEnds() ? ArchiveFile.MEETING_FORMAT : 1)
                        .put("outcome", parsed.path("outcome").asText("TALLYING"))
                        .without(List.of("id", "endsAt"))
                        .toString());
        files.put("result.json", document);
        files.put("records.jsonl", lines(records.stream()));
        files.put("electorate.jsonl", lines(electorate.stream().map(this::leafOf)));
        files.put("flows.jsonl", flow + "\n");
        files.put("ballots.jsonl", lines(ballots.values().stream().map(this::lineOf)));
        if (result != null) {
            files.put("README.html", ArchivePage.of(title, body, parsed, 0));
        }
        return files;
    }

    static String lines(Stream<String> lines) {
        return lines.map(line -> line + "\n").collect(Collectors.joining());
    }

    private CertifiedResult frame() {
        return new CertifiedResult(id, ADA, choices, rules, start, end, scheduledEnd);
    }

    private String salt() {
        return Sha256.hex("salt " + log.entries.size()).substring(0, 32);
    }
}
