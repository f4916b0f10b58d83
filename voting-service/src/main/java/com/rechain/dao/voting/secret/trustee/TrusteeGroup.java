package com.rechain.dao.voting.secret.trustee;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.trustee.Ceremony;
import com.rechain.dao.tally.secret.trustee.Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A group of trustees who share the key of a space's secret votes.
 *
 * @param threshold how many of them are needed to decrypt a result
 */
public record TrusteeGroup(
        UUID spaceId,
        UUID id,
        State state,
        int threshold,
        UUID namedBy,
        Instant namedAt,
        List<Trustee> trustees) {

    /** Whether new votes use a group. */
    public enum State {
        FORMING,
        READY,
        RETIRED
    }

    /** The rounds of the key ceremony. Each begins once all trustees have finished the previous. */
    @Schema(name = "CeremonyRound")
    public enum Round {
        CERTIFICATE,
        POLYNOMIAL,
        SHARE
    }

    /**
     * A member of a trustee group.
     *
     * @param seat the position in the group, from 1
     * @param sent the trustee's messages so far, one per round
     */
    public record Trustee(int seat, UUID userId, List<String> sent, @Nullable Instant sentAt) {
        public String encryptedShare() {
            return Messages.parse(sent.get(Round.SHARE.ordinal())).path("private_key").asText();
        }

        boolean hasSent(Round round) {
            return sent.size() > round.ordinal();
        }
    }

    public List<UUID> userIds() {
        return trustees.stream().map(Trustee::userId).toList();
    }

    public Optional<Trustee> trustee(UUID userId) {
        return trustees.stream().filter(one -> one.userId.equals(userId)).findFirst();
    }

    /** The public parameters of the group, once its ceremony is over. */
    public String parameters() {
        return ceremony().parameters(parsed(Round.POLYNOMIAL), parsed(Round.SHARE)).toString();
    }

    /** The current round; empty when the ceremony is over. */
    Optional<Round> round() {
        return Stream.of(Round.values()).filter(round -> messages(round).isEmpty()).findFirst();
    }

    /** The messages of a round, in seat order; empty until the round is complete. */
    List<String> messages(Round round) {
        return trustees.stream().allMatch(one -> one.hasSent(round))
                ? trustees.stream().map(one -> one.sent.get(round.ordinal())).toList()
                : List.of();
    }

    /**
     * Validates a message.
     *
     * @throws BrokenException if it is not valid for this trustee and round
     */
    void check(Trustee sender, Round round, String message) {
        JsonNode json = Messages.parse(message);
        switch (round) {
            case CERTIFICATE ->
                    Certificate.check(
                            json, new Certificate.Seat(trustees.size(), threshold, sender.seat));
            case POLYNOMIAL -> ceremony().checkPolynomial(sender.seat, json);
            case SHARE -> ceremony().checkShare(sender.seat, json, parsed(Round.POLYNOMIAL));
        }
    }

    private Ceremony ceremony() {
        return Ceremony.of(threshold, parsed(Round.CERTIFICATE));
    }

    private List<JsonNode> parsed(Round round) {
        return messages(round).stream().map(Messages::parse).toList();
    }
}
