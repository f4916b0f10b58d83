package com.rechain.dao.voting.meeting.vote;

import com.rechain.dao.platform.domain.userservice.ElectorateApi.Acceptance;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.ElectoratePage;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Invitee;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the member register at one vote of a meeting: all members and invitees with weight, before
 * exclusions and one-member-one-vote are applied. A member who accepted an invitation after the
 * notice is listed under the invitation's id, so accepting does not change the hash.
 */
final class RegisterHash {
    private final UUID meetingId;
    private final Map<UUID, UUID> invitations;
    private final UnaryOperator<String> keyedHash;
    private final List<String> lines = new ArrayList<>();

    /** {@code accepted} has the invitations accepted since the meeting was announced. */
    RegisterHash(UUID meetingId, List<Acceptance> accepted, UnaryOperator<String> keyedHash) {
        this.meetingId = meetingId;
        this.keyedHash = keyedHash;
        // Use the newest (largest) id: an acceptance also claims the person's earlier invitations.
        invitations =
                accepted.stream()
                        .collect(
                                Collectors.toMap(
                                        Acceptance::userId,
                                        Acceptance::invitationId,
                                        BinaryOperator.maxBy(Comparator.<UUID>naturalOrder())));
    }

    void add(ElectoratePage page) {
        page.entries()
                .forEach(entry ->
                        add(
                                invitations.getOrDefault(entry.userId(), entry.userId()),
                                entry.weight(),
                                page.weightDecimals()));
    }

    void add(Invitee invitee) {
        add(Collections.max(invitee.invitationIds()), invitee.weight(), invitee.weightDecimals());
    }

    String hash() {
        return keyedHash.apply(
                lines.stream().sorted().collect(Collectors.joining("\n", meetingId + "\n", "")));
    }

    /** Normalizes the weight, so that a change of decimals does not change the hash. */
    private void add(UUID id, String weight, @Nullable Integer decimals) {
        BigDecimal amount =
                new BigDecimal(new BigInteger(weight), Objects.requireNonNullElse(decimals, 0));
        lines.add(id + " " + amount.stripTrailingZeros().toPlainString());
    }
}
