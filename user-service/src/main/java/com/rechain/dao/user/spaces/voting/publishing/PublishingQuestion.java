package com.rechain.dao.user.spaces.voting.publishing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Asks whether {@code userId} may publish a proposal.
 *
 * @param before the author's weight is read immediately before this instant
 * @param changes the changes of settings that the proposal contains
 * @param secret whether the proposal asks for a secret vote
 */
public record PublishingQuestion(
        @NotNull UUID userId,
        @NotNull Instant before,
        @NotNull List<@NotNull ObjectNode> changes,
        @Nullable Boolean secret) {}
