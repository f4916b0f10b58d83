package com.rechain.dao.user.spaces.voting.delegation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.tally.power.Scope;
import com.rechain.dao.user.shared.text.PlainText;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.NotNull;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The scope of a delegation in requests and responses. */
@Schema(name = "DelegationScope", description = "The narrowest wins: PROPOSAL, TOPIC, SPACE.")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScopeView(
        @Schema(required = true, examples = "TOPIC") @NotNull Kind kind,
        @Schema(examples = "treasury", description = "A label of proposals; with TOPIC")
                @PlainText(min = 1, max = 40)
                @Nullable String topic,
        @Schema(description = "With PROPOSAL") @Nullable UUID proposalId) {
    private static final int MAX_LABEL_LENGTH = 40;

    /** What a delegation covers. */
    @Schema(name = "DelegationScopeKind")
    public enum Kind {
        SPACE,
        TOPIC,
        PROPOSAL
    }

    /** Whether the fields fit the kind. */
    @AssertTrue(
            message =
                    "must have a topic if kind is TOPIC, a proposalId if it is PROPOSAL, neither if it is SPACE")
    @Schema(hidden = true)
    boolean isWhole() {
        return (topic != null) == (kind == Kind.TOPIC)
                && (proposalId != null) == (kind == Kind.PROPOSAL);
    }

    /** Whether the topic fits a label after lower-casing, which may lengthen it. */
    @AssertTrue(message = "must have a topic whose lower-case form has at most 40 characters")
    @Schema(hidden = true)
    boolean isShort() {
        return topic == null || label(topic).codePoints().count() <= MAX_LABEL_LENGTH;
    }

    /** Converts to a scope, normalizing the topic like a label. */
    Scope scope() {
        return switch (kind) {
            case SPACE -> new Scope.Space();
            case TOPIC -> new Scope.Topic(label(String.valueOf(topic)));
            case PROPOSAL -> new Scope.Proposal(Objects.requireNonNull(proposalId));
        };
    }

    public static ScopeView of(Scope scope) {
        return switch (scope) {
            case Scope.Topic(String label) -> new ScopeView(Kind.TOPIC, label, null);
            case Scope.Proposal(UUID id) -> new ScopeView(Kind.PROPOSAL, null, id);
            case Scope.Space _, Scope.Everywhere _ -> new ScopeView(Kind.SPACE, null, null);
        };
    }

    /** Normalizes {@code text} in the way that proposals store their labels. */
    public static String label(String text) {
        return WrittenText.cleanLine(text).toLowerCase(Locale.ROOT);
    }
}
