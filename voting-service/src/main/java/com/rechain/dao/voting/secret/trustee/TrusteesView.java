package com.rechain.dao.voting.secret.trustee;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The trustees of a space: the members who each hold a part of the key of its secret votes. */
@Schema(name = "Trustees")
@JsonInclude(JsonInclude.Include.ALWAYS)
public record TrusteesView(
        @Schema(
                        description =
                                "Those who hold the key of secret votes that open now; null if the server alone does")
                @Nullable Group ready,
        @Schema(description = "Those whose ceremony is not over") @Nullable Group forming) {

    /** Trustees who were named together. */
    @Schema(name = "TrusteeGroup")
    @JsonInclude(JsonInclude.Include.ALWAYS)
    public record Group(
            UUID id,
            @Schema(description = "How many must open a result") int threshold,
            UUID namedBy,
            Instant namedAt,
            @Schema(description = "Null when the ceremony is over")
                    TrusteeGroup.@Nullable Round round,
            @Schema(description = "By their seats") List<Member> trustees,
            @Schema(description = "The messages of the first round, once all are there")
                    List<String> certificates,
            @Schema(
                            description =
                                    "Those of the second round; only for the trustees themselves, during the third")
                    List<String> polynomials) {

        static Group of(TrusteeGroup group, UUID reader, Predicate<UUID> hasLeft) {
            Optional<TrusteeGroup.Round> round = group.round();
            List<Member> members =
                    group.trustees().stream()
                            .map(one ->
                                    new Member(
                                            one.userId(),
                                            round.map(one::hasSent).orElse(true),
                                            hasLeft.test(one.userId())))
                            .toList();
            return new Group(
                    group.id(),
                    group.threshold(),
                    group.namedBy(),
                    group.namedAt(),
                    round.orElse(null),
                    members,
                    group.messages(TrusteeGroup.Round.CERTIFICATE),
                    round.isPresent() && group.trustee(reader).isPresent()
                            ? group.messages(TrusteeGroup.Round.POLYNOMIAL)
                            : List.of());
        }
    }

    /** A trustee. */
    @Schema(name = "Trustee")
    public record Member(
            UUID userId,
            @Schema(description = "Whether the message of the present round is there")
                    boolean hasSent,
            @Schema(description = "Whether the trustee is no longer a member of the space")
                    boolean hasLeft) {}
}
