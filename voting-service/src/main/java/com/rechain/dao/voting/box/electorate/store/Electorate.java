package com.rechain.dao.voting.box.electorate.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.token.WaitingFor;
import com.rechain.dao.tally.outcome.Eligible;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The electorate of a vote in the API. Its numbers, root and block are null until it is READY. */
@JsonInclude(JsonInclude.Include.ALWAYS)
@Schema(name = "Electorate")
public record Electorate(
        UUID proposalId,
        @Schema(description = "Members and weights are those of this instant") Instant at,
        @Schema(enumeration = {"WAITING", "READY", "CANCELED"}) String state,
        @Schema(
                        description =
                                "The number of voters, including delegates without own weight, and invitees if the rules count them")
                @Nullable Long voters,
        @Schema(
                        description =
                                "How many of them have no own weight. Results and quorums do not count these as voters. Missing if there are none")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Long proxies,
        @Schema(ref = "WholeNumber", description = "The sum of all own weights")
                @Nullable String totalWeight,
        @Schema(
                        ref = "Sha256",
                        description =
                                "RFC 6962 root over the voters' leafHash, sorted by user id; those of invitees follow, sorted by inviteeId")
                @Nullable String merkleRoot,
        @Nullable Instant readyAt,
        @Schema(description = "Only in a vote of token holders")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable ElectorateBlock block,
        @Schema(
                        description =
                                "Why a vote of token holders has not opened at its start: its block is not final yet, the holders are being read, or the nodes fail. After a quarter of its time it is canceled")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable WaitingFor waitingFor) {

    public boolean isReady() {
        return state.equals("READY");
    }

    /** The total weight and the number of voters with own weight; zero until READY. */
    public Eligible eligible() {
        return totalWeight == null || voters == null
                ? new Eligible(BigInteger.ZERO, 0)
                : new Eligible(
                        new BigInteger(totalWeight),
                        voters - Objects.requireNonNullElse(proxies, 0L));
    }
}
