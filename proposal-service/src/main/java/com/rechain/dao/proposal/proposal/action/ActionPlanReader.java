package com.rechain.dao.proposal.proposal.action;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.tally.json.UnicodeText;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Parses and validates a proposal's actions and their delay (timelock); collects all errors. */
public final class ActionPlanReader {
    private static final int MAX_ACTIONS = 10;
    private static final long MAX_DELAY_SECONDS = 365L * 24 * 60 * 60;
    private static final int MAX_DESCRIPTION = 5_000;

    private final List<FieldError> errors = new ArrayList<>();
    private final Predicate<String> allowsPlainHttp;
    private final boolean webhooksAllowed;

    /**
     * @param allowsPlainHttp whether a webhook may reach a host without TLS
     * @param webhooksAllowed whether webhooks are allowed at all
     */
    public ActionPlanReader(Predicate<String> allowsPlainHttp, boolean webhooksAllowed) {
        this.allowsPlainHttp = allowsPlainHttp;
        this.webhooksAllowed = webhooksAllowed;
    }

    public List<FieldError> errors() {
        return errors;
    }

    /** The plan. Use it only if there are no {@link #errors}. */
    public ActionPlan read(@Nullable JsonNode actions, @Nullable JsonNode timelock) {
        List<Action> read = actions == null || actions.isNull() ? List.of() : actions(actions);
        if (timelock == null || timelock.isNull()) {
            return new ActionPlan(read, null, null);
        }
        JsonFields fields = new JsonFields("timelock", timelock, errors);
        Long delay = fields.wholeNumber("delaySeconds", 0, MAX_DELAY_SECONDS);
        UUID predecessor = fields.id("predecessorId");
        fields.refuseUnknown();
        if (read.isEmpty()) {
            errors.add(
                    new FieldError(
                            "timelock",
                            "actions",
                            "A timelock needs actions. Add actions, or leave the timelock out."));
        }
        return new ActionPlan(read, delay, predecessor);
    }

    private List<Action> actions(JsonNode array) {
        if (!array.isArray()) {
            errors.add(new FieldError("actions", "type", "It must be an array."));
            return List.of();
        }
        if (array.size() > MAX_ACTIONS) {
            errors.add(
                    new FieldError(
                            "actions",
                            "count",
                            "At most " + MAX_ACTIONS + " actions are allowed."));
            return List.of();
        }
        List<Action> actions = new ArrayList<>();
        for (int i = 0; i < array.size(); i++) {
            Action action = action(new JsonFields("actions[" + i + "]", array.get(i), errors));
            if (action != null) {
                actions.add(action);
            }
        }
        return actions;
    }

    private @Nullable Action action(JsonFields fields) {
        ActionKind kind = fields.constant("kind", List.of(ActionKind.values()));
        if (kind == null) {
            return null;
        }
        Action action =
                switch (kind) {
                    case WEBHOOK ->
                            new WebhookReader(fields, allowsPlainHttp, webhooksAllowed).read();
                    case ROLE -> role(fields);
                    case SETTINGS -> settings(fields);
                    case MANUAL -> manual(fields);
                };
        fields.refuseUnknown();
        return action;
    }

    private static @Nullable Action role(JsonFields fields) {
        UUID userId = fields.id("userId");
        if (fields.find("userId") == null) {
            fields.refuse("userId", "required", "It is missing.");
        }
        SpaceRole role = fields.constant("role", SpaceRole.ascending());
        return userId == null || role == null ? null : new Action.Role(userId, role);
    }

    private static @Nullable Action settings(JsonFields fields) {
        JsonNode changes = fields.find("changes");
        if (!(changes instanceof ObjectNode given) || given.isEmpty()) {
            fields.refuse(
                    "changes",
                    "required",
                    "It must be an object with at least one setting to change.");
            return null;
        }
        if (!hasCanonicalForm(given)) {
            fields.refuse(
                    "changes",
                    "form",
                    "Texts must be well-formed Unicode, and numbers must fit a 64-bit floating-point number.");
            return null;
        }
        return new Action.Settings(given.deepCopy());
    }

    /** Whether {@code node} has a canonical form. Half a surrogate pair has none, nor has 1e400. */
    private static boolean hasCanonicalForm(JsonNode node) {
        return switch (node.getNodeType()) {
            case STRING -> UnicodeText.isWellFormed(node.textValue());
            case NUMBER -> Double.isFinite(node.doubleValue());
            default ->
                    node.properties().stream()
                                    .allMatch(member -> UnicodeText.isWellFormed(member.getKey()))
                            && node.valueStream().allMatch(ActionPlanReader::hasCanonicalForm);
        };
    }

    private static @Nullable Action manual(JsonFields fields) {
        String description = fields.text("description", MAX_DESCRIPTION);
        return description == null ? null : new Action.Manual(description);
    }
}
