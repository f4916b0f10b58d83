package com.rechain.dao.tally.verify.register;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.ShownVote;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A vote's voter roll: who could vote, and who did. Read from a verified archive.
 *
 * @param countsHeads whether every member has one vote, regardless of weight
 */
record VoterRoll(
        UUID voteId, String title, Instant endsAt, boolean countsHeads, List<Voter> voters) {

    /** How a person has taken part. */
    enum Status {
        VOTED,
        REPRESENTED,
        NOT_VOTED,
        EXCLUDED;

        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /**
     * A person in a vote.
     *
     * @param id for an invitee who has joined, that of the account
     * @param wallet empty unless it is a vote of token holders
     * @param weight the own weight, without proxies
     * @param isInvitee whether the person was invited, and has not joined during the vote
     */
    record Voter(String id, String wallet, BigDecimal weight, Status status, boolean isInvitee) {}

    /** The rolls of a vote, or of the decided votes of a meeting in their order. */
    static List<VoterRoll> allOf(Archive archive) {
        if (!archive.isOfMeeting()) {
            return List.of(of(archive));
        }
        return archive.votes().stream()
                .flatMap(id ->
                        archive.inVote(
                                id,
                                vote ->
                                        vote.has(ArchiveFile.VOTE)
                                                ? Stream.of(of(vote))
                                                : Stream.<VoterRoll>empty()))
                .sorted(Comparator.comparing(VoterRoll::endsAt).thenComparing(VoterRoll::voteId))
                .toList();
    }

    private static VoterRoll of(Archive archive) {
        Map<String, String> admitted = new HashMap<>();
        ObjectNode frozen = JsonNodeFactory.instance.objectNode();
        each(
                archive,
                ArchiveFile.RECORDS,
                record -> {
                    String kind = record.path("kind").asText();
                    if (kind.equals("INVITEE_ADMITTED")) {
                        admitted.put(
                                record.path("inviteeId").asText(), record.path("voterId").asText());
                    } else if (kind.equals("ELECTORATE")) {
                        frozen.setAll((ObjectNode) record);
                    }
                });
        Map<String, Status> statuses = statuses(archive);
        List<Voter> voters = new ArrayList<>();
        int decimals = Math.clamp(frozen.path("weightDecimals").asInt(), 0, 99);
        each(archive, ArchiveFile.ELECTORATE, leaf -> voters.add(voter(leaf, decimals)));
        int firstInvitee = voters.size() - frozen.path("invitees").asInt();
        for (int at = 0; at < voters.size(); at++) {
            Voter leaf = voters.get(at);
            String id = admitted.getOrDefault(leaf.id(), leaf.id());
            voters.set(
                    at,
                    new Voter(
                            id,
                            leaf.wallet(),
                            leaf.weight(),
                            statuses.getOrDefault(id, leaf.status()),
                            at >= firstInvitee && id.equals(leaf.id())));
        }
        for (JsonNode id : frozen.path("excluded")) {
            voters.add(new Voter(id.asText(), "", BigDecimal.ZERO, Status.EXCLUDED, false));
        }
        ShownVote vote = ShownVote.read(archive);
        return new VoterRoll(
                vote.id(),
                vote.title(),
                vote.frame().endsAt(),
                vote.rules().oneMemberOneVote(),
                voters);
    }

    private static Voter voter(JsonNode leaf, int decimals) {
        String id = leaf.path("voterId").asText();
        BigInteger units = new BigInteger(leaf.path("ownWeight").asText());
        BigDecimal weight = new BigDecimal(units, decimals).stripTrailingZeros();
        return new Voter(id, leaf.path("address").asText(), weight, Status.NOT_VOTED, false);
    }

    private static Map<String, Status> statuses(Archive archive) {
        Map<String, Status> statuses = new HashMap<>();
        each(
                archive,
                ArchiveFile.BALLOTS,
                ballot -> statuses.put(ballot.path("voterId").asText(), Status.VOTED));
        each(
                archive,
                ArchiveFile.FLOWS,
                flow -> {
                    if (flow.path("path").findValuesAsText("delegateId").stream()
                            .anyMatch(id -> statuses.get(id) == Status.VOTED)) {
                        statuses.putIfAbsent(flow.path("ownerId").asText(), Status.REPRESENTED);
                    }
                });
        return statuses;
    }

    private static void each(Archive archive, ArchiveFile file, Consumer<JsonNode> reader) {
        archive.eachLine(file, line -> reader.accept(StrictJson.parse(line).orElseThrow()));
    }
}
