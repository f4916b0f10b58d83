package com.rechain.dao.tally.verify.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.power.Hop;
import com.rechain.dao.tally.power.Scope;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.rules.Rules;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the electorate against its Merkle root, and computes each ballot's weight. */
public final class ElectorateCheck {
    private final Findings findings;
    private final Map<UUID, BigInteger> weights = new HashMap<>();
    private final Map<UUID, Delegate> delegates = new HashMap<>();
    private final List<DelegatedWeight> flows = new ArrayList<>();
    private final MerkleTree tree = new MerkleTree();
    private final Rules rules;

    /** The ids of the last Merkle leaves read. Invitees are always listed last. */
    private final Deque<UUID> lastLeaves = new ArrayDeque<>();

    /** The delegates without own weight; empty if the log counts them as voters. */
    private final Set<UUID> proxies = new HashSet<>();

    private final int invitees;
    private final BigInteger oneVote;
    private BigInteger total = BigInteger.ZERO;

    /** The delegated weight that an entry claims, and the flows that were read for it. */
    private record Delegate(BigInteger received, String sourcesRoot, MerkleTree sources) {}

    /**
     * @param via the owner and all earlier delegates; if one votes, the target loses the weight
     */
    private record DelegatedWeight(List<UUID> via, UUID target, BigInteger amount) {}

    private ElectorateCheck(Rules rules, RecordCheck records, Findings findings) {
        this.rules = rules;
        invitees = records.field(VoteRecord.Kind.ELECTORATE, "invitees").asInt();
        oneVote = BigInteger.TEN.pow(records.weightDecimals());
        this.findings = findings;
    }

    public static ElectorateCheck run(
            Archive archive, ShownVote vote, RecordCheck records, Findings findings) {
        ElectorateCheck check = new ElectorateCheck(vote.rules(), records, findings);
        archive.eachLine(ArchiveFile.ELECTORATE, check::readEntry);
        findings.require(
                check.root().equals(Fields.json(vote.document()).path("electorateRoot").asText()),
                "The electorate is not the one that was frozen: a voter or a weight was changed, added or dropped.");
        archive.eachLine(ArchiveFile.FLOWS, check::readFlow);
        check.checkFlows();
        check.checkProxies(records);
        try {
            check.admit(records);
        } catch (IllegalArgumentException e) {
            throw new Archive.UnreadableException(ArchiveFile.RECORDS.path(), e);
        }
        return check;
    }

    String root() {
        return HexFormat.of().formatHex(tree.root());
    }

    /** A voter's own plus delegated weight; empty if the voter is not in the electorate. */
    Optional<BigInteger> frozenWeight(UUID voterId) {
        return Optional.ofNullable(weights.get(voterId));
    }

    /** Each voter's own weight; an admitted invitee has the id of the account. */
    public Map<UUID, BigInteger> ownWeights() {
        Map<UUID, BigInteger> own = new HashMap<>(weights);
        delegates.forEach(
                (id, delegate) -> own.merge(id, delegate.received(), BigInteger::subtract));
        return own;
    }

    /** The ids of the invitees' leaves. */
    public Set<UUID> invitees() {
        return Set.copyOf(lastLeaves);
    }

    /** The flows, without their scopes and shares, which no count needs. */
    public List<Flow> flows() {
        return flows.stream()
                .map(flow ->
                        new Flow(
                                flow.via().getFirst(),
                                Stream.concat(flow.via().stream().skip(1), Stream.of(flow.target()))
                                        .map(id -> new Hop(id, new Scope.Space(), Delegation.WHOLE))
                                        .toList(),
                                flow.amount()))
                .toList();
    }

    /** For each delegate, the weight lost because its owner or an earlier delegate voted. */
    Map<UUID, BigInteger> takenBack(Set<UUID> voters) {
        return flows.stream()
                .filter(flow -> flow.via().stream().anyMatch(voters::contains))
                .collect(
                        Collectors.toMap(
                                DelegatedWeight::target, DelegatedWeight::amount, BigInteger::add));
    }

    Eligibility eligible(Set<UUID> voters, boolean countsRepresented) {
        List<DelegatedWeight> cast =
                flows.stream()
                        .filter(flow ->
                                voters.contains(flow.target())
                                        && flow.via().stream().noneMatch(voters::contains))
                        .toList();
        long represented = cast.stream().map(flow -> flow.via().getFirst()).distinct().count();
        return new Eligible(
                        total, tree.size() - proxies.size(), countsRepresented ? represented : 0)
                .withProxyBallots(
                        cast.stream()
                                .map(DelegatedWeight::target)
                                .filter(proxies::contains)
                                .distinct()
                                .count());
    }

    /** Older electorates do not log the number of proxies, and count them as voters. */
    private void checkProxies(RecordCheck records) {
        JsonNode logged = records.field(VoteRecord.Kind.ELECTORATE, "proxies");
        if (!logged.isMissingNode() || (rules.token() != null && !proxies.isEmpty())) {
            findings.require(
                    logged.asText().equals(Integer.toString(proxies.size())),
                    "The log names %s proxies without a vote of their own, and the electorate has %d.",
                    logged.asText("no"),
                    proxies.size());
        } else if (!proxies.isEmpty()) {
            findings.note(
                    "%,d proxies without a vote of their own count as voters, as in earlier versions.",
                    proxies.size());
            proxies.clear();
        }
    }

    private void readEntry(String line) {
        JsonNode entry = Forms.read("leaf", line, findings);
        UUID voterId = Fields.id(entry, "voterId");
        BigInteger own = Fields.weight(entry, "ownWeight");
        BigInteger received = Fields.weight(entry, "receivedWeight");
        tree.append(MerkleTree.leafHash(line.getBytes(UTF_8)));
        total = total.add(own);
        if (own.signum() == 0) {
            proxies.add(voterId);
        }
        lastLeaves.add(voterId);
        if (lastLeaves.size() > invitees) {
            lastLeaves.remove();
        }
        findings.require(
                !rules.oneMemberOneVote() || own.signum() == 0 || own.equals(oneVote),
                "Voter %s has the weight %s, though each member has one vote.",
                voterId,
                own);
        findings.require(
                weights.put(voterId, own.add(received)) == null,
                "Voter %s is twice in the electorate.",
                voterId);
        findings.require(
                rules.token() != null || !entry.has("address"),
                "Voter %s has the address of a holder, but the rules name no token.",
                voterId);
        if (received.signum() > 0 || entry.has("sourcesRoot")) {
            delegates.put(
                    voterId,
                    new Delegate(received, entry.path("sourcesRoot").asText(), new MerkleTree()));
        }
    }

    private void readFlow(String line) {
        JsonNode flow = Forms.read("flow", line, findings);
        List<UUID> people = new ArrayList<>(List.of(Fields.id(flow, "ownerId")));
        flow.path("path").forEach(hop -> people.add(Fields.id(hop, "delegateId")));
        UUID target = people.removeLast();
        Delegate delegate = delegates.get(target);
        if (delegate == null || people.isEmpty()) {
            findings.add("Weight flows to %s, who has received none in the electorate.", target);
            return;
        }
        findings.require(
                rules.delegation().depth() > 0,
                "Weight flows to %s, though the rules allow no delegation.",
                target);
        delegate.sources().append(MerkleTree.leafHash(line.getBytes(UTF_8)));
        flows.add(new DelegatedWeight(people, target, Fields.weight(flow, "amount")));
    }

    private void checkFlows() {
        Map<UUID, BigInteger> received = sums(DelegatedWeight::target);
        delegates.forEach((id, delegate) -> {
            String root = HexFormat.of().formatHex(delegate.sources().root());
            findings.require(
                    delegate.received().equals(received.get(id))
                            && delegate.sourcesRoot().equals(root),
                    "The delegations to %s are not those that were frozen.",
                    id);
        });
        sums(flow -> flow.via().getFirst())
                .forEach((owner, given) -> {
                    BigInteger own =
                            weights.getOrDefault(owner, BigInteger.ZERO)
                                    .subtract(received.getOrDefault(owner, BigInteger.ZERO));
                    findings.require(
                            given.compareTo(own) <= 0,
                            "Voter %s has delegated %s, and owns %s.",
                            owner,
                            given,
                            own);
                });
    }

    private Map<UUID, BigInteger> sums(Function<DelegatedWeight, UUID> by) {
        return flows.stream()
                .collect(Collectors.toMap(by, DelegatedWeight::amount, BigInteger::add));
    }

    /** Moves each admitted invitee's weight to the account that accepted the invitation. */
    private void admit(RecordCheck records) {
        boolean areMarked = !records.field(VoteRecord.Kind.ELECTORATE, "invitees").isMissingNode();
        Set<UUID> openInvitations = new HashSet<>(areMarked ? lastLeaves : weights.keySet());
        // An invitee must not have delegated: the new account's ballot could not reclaim it.
        flows.forEach(flow -> flow.via().forEach(openInvitations::remove));
        findings.require(
                invitees == 0 || rules.inviteesEligible(),
                "The electorate has invitees, though the rules admit none.");
        List<RecordCheck.Logged> admissions = records.all(VoteRecord.Kind.INVITEE_ADMITTED);
        BigInteger admitted = BigInteger.ZERO;
        for (RecordCheck.Logged admission : admissions) {
            UUID inviteeId = Fields.id(admission.fields(), "inviteeId");
            UUID voterId = Fields.id(admission.fields(), "voterId");
            BigInteger weight = weights.getOrDefault(inviteeId, BigInteger.ZERO);
            if (findings.require(
                    openInvitations.remove(inviteeId)
                            && !delegates.containsKey(inviteeId)
                            && weights.putIfAbsent(voterId, weight) == null,
                    "Voter %s was admitted without an open invitation, or had a vote already.",
                    voterId)) {
                weights.remove(inviteeId);
                admitted = admitted.add(weight);
            }
        }
        if (!admissions.isEmpty()) {
            findings.note(
                    "%,d invited people were admitted after the start, with the weight %s of %s.",
                    admissions.size(), admitted, total);
        }
        long readdressed =
                admissions.stream().filter(one -> one.fields().has("readdressed")).count();
        if (readdressed > 0) {
            findings.note(
                    "For %,d of them, an admin changed the invited address after the start.",
                    readdressed);
        }
        if (!admissions.isEmpty() && !areMarked) {
            records.cannotProve(
                    "that the %,d people who were admitted have the weight of invitees, and not of members",
                    admissions.size());
        }
    }
}
