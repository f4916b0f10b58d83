package com.rechain.dao.user.spaces.governance.execution;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.weight.WeightScale;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The request to carry out an action of a proposal.
 *
 * @param weightDecimals the decimals of the amounts of weight in the action; null for 0
 */
public record ExecutionRequest(
        @NotNull UUID proposalId,
        @NotNull JsonNode action,
        @Min(0) @Max(WeightScale.MAX_DECIMALS) @Nullable Integer weightDecimals) {
    /** The actions that this service can carry out. */
    sealed interface SupportedAction {
        record GiveRole(UUID userId, SpaceRole role) implements SupportedAction {}

        record ChangeSettings(ObjectNode changes) implements SupportedAction {}
    }

    /** The action of this request; empty if this service does not support it. */
    Optional<SupportedAction> supportedAction() {
        return switch (action.path("kind").asText()) {
            case "ROLE" -> giveRole();
            case "SETTINGS" ->
                    action.get("changes") instanceof ObjectNode changes
                            ? Optional.of(new SupportedAction.ChangeSettings(changes))
                            : Optional.empty();
            default -> Optional.empty();
        };
    }

    private Optional<SupportedAction> giveRole() {
        try {
            UUID userId = UUID.fromString(action.path("userId").asText());
            return Arrays.stream(SpaceRole.values())
                    .filter(role -> role.name().equals(action.path("role").asText()))
                    .findFirst()
                    .map(role -> new SupportedAction.GiveRole(userId, role));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
