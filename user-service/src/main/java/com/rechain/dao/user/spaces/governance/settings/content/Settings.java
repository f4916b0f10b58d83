package com.rechain.dao.user.spaces.governance.settings.content;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.shared.text.TimeZoneName;
import com.rechain.dao.user.spaces.core.kind.SpaceKind;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.weight.Weight;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The governance settings of a space: its requirements for proposals. A proposal keeps the settings
 * that were valid when it was published.
 *
 * @param defaultRules the voting rules that differ from the defaults of the voting system. They are
 *     valid at least for the basic system, and proposal-service checks them again for the system of
 *     each proposal
 * @param onlyByProposal whether only proposals can change these settings
 * @param voting null if proposal authors choose the duration and time zone. Null is omitted from
 *     the JSON, so the hash of older settings does not change
 * @param token null unless an ERC-20 token gives the weights
 */
@Schema(name = "SpaceSettings")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Settings(
        @NotNull @Valid Proposing proposing,
        @NotNull @Valid SignOffs signOffs,
        @NotNull @Valid Timelock timelock,
        @Schema(
                        nullable = true,
                        description =
                                "Voting rules that differ from the defaults of the voting system.")
                @PlainJson
                @Nullable Map<String, Object> defaultRules,
        @Schema(required = true, description = "Whether only proposals can change these settings.")
                boolean onlyByProposal,
        @Valid @Nullable Voting voting,
        @Schema(description = "Only in a token space, where it stays as it is if it is left out.")
                @Valid
                @Nullable TokenSettings token) {
    private static final long TWO_WEEKS_IN_SECONDS = 14L * 24 * 60 * 60;

    /** The defaults: every member may propose, only owners may add actions, and no delays. */
    public static final Settings DEFAULT =
            new Settings(
                    new Proposing(SpaceRole.MEMBER, SpaceRole.OWNER, "0", null, null),
                    new SignOffs(0, SpaceRole.MEMBER),
                    new Timelock(0, 0, TWO_WEEKS_IN_SECONDS, Set.of(SpaceRole.GUARDIAN)),
                    null,
                    false,
                    null,
                    null);

    public SpaceKind kind() {
        return SpaceKinds.of(token);
    }

    public Settings withToken(@Nullable TokenSettings other) {
        return new Settings(
                proposing, signOffs, timelock, defaultRules, onlyByProposal, voting, other);
    }

    /** Who may publish proposals, and how many. */
    @Schema(name = "ProposingSettings")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Proposing(
            @Schema(description = "The lowest role that may publish proposals.") @NotNull
                    SpaceRole role,
            @Schema(
                            nullable = true,
                            description =
                                    "The lowest role that may publish proposals with actions. By default OWNER.")
                    @Nullable SpaceRole actionsRole,
            @Schema(
                            examples = "100",
                            description =
                                    "The lowest own weight that an author needs immediately before publishing.")
                    @NotNull
                    @Pattern(regexp = Weight.FORM, message = Weight.FORM_MESSAGE)
                    String threshold,
            @Schema(
                            nullable = true,
                            description = "How many undecided proposals an author may have.")
                    @Min(1)
                    @Max(10_000)
                    @Nullable Integer openPerAuthor,
            @Schema(
                            nullable = true,
                            description = "How many proposals an author may publish in 24 hours.")
                    @Min(1)
                    @Max(10_000)
                    @Nullable Integer perAuthorPerDay) {
        /** Whether the role {@code other} may publish a proposal, with or without actions. */
        boolean admits(SpaceRole other, boolean withActions) {
            SpaceRole minActionsRole = actionsRole == null ? SpaceRole.OWNER : actionsRole;
            return other.isAtLeast(role) && (!withActions || other.isAtLeast(minActionsRole));
        }
    }

    /** How many other members must sign a proposal before the vote on it can start. */
    @Schema(name = "SignOffSettings")
    public record SignOffs(
            @Schema(required = true) @Min(0) @Max(100) int count,
            @Schema(description = "The lowest role that may sign.") @NotNull SpaceRole role) {}

    /**
     * How long the actions of a passed proposal wait, and who may veto them.
     *
     * @param graceSeconds how long actions can still be executed once they are due
     */
    @Schema(name = "TimelockSettings")
    public record Timelock(
            @Schema(required = true) @Min(0) @Max(31_536_000) long challengeSeconds,
            @Schema(required = true) @Min(0) @Max(31_536_000) long minDelaySeconds,
            @Schema(required = true) @Min(1) @Max(31_536_000) long graceSeconds,
            @NotNull Set<@NotNull SpaceRole> vetoRoles) {}

    /** When votes end, if the author of a proposal chooses nothing else. */
    @Schema(name = "VotingSettings")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Voting(
            @Schema(
                            nullable = true,
                            examples = "604800",
                            description =
                                    "How long a vote lasts, if its author chooses nothing else.")
                    @Min(1)
                    @Max(31_622_400)
                    @Nullable Long durationSeconds,
            @Schema(
                            nullable = true,
                            examples = "Europe/Zurich",
                            description =
                                    "The time zone in which the ends of votes are chosen and shown.")
                    @TimeZoneName
                    @Nullable String timeZone) {}
}
