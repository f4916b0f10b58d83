package com.rechain.dao.proposal.proposal.content;

import com.rechain.dao.proposal.proposal.action.Action;
import com.rechain.dao.proposal.proposal.action.ActionPlan;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Embeddable;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a proposal as it is stored, after {@code ContentCheck} has accepted it.
 *
 * @param rules JSON: what the author chose (null for the defaults), or the frozen canonical rules
 *     once published
 * @param startsAt null in a draft whose vote starts when it is published
 * @param plan the actions to carry out if the proposal succeeds
 */
@Embeddable
public record Wording(
        String title,
        String body,
        @Column(name = "voting_system") String system,
        @Convert(converter = TextListConverter.class) List<String> choices,
        @Convert(converter = TextListConverter.class) List<String> labels,
        @Nullable String rules,
        @Column(name = "starts_at") @Nullable Instant startsAt,
        @Column(name = "ends_at") Instant endsAt,
        @Convert(converter = ActionPlanConverter.class) ActionPlan plan) {
    public Wording {
        choices = List.copyOf(choices);
        labels = List.copyOf(labels);
    }

    public Wording withRules(String canonicalRules) {
        return new Wording(
                title, body, system, choices, labels, canonicalRules, startsAt, endsAt, plan);
    }

    Wording with(List<Action> actions) {
        ActionPlan next = new ActionPlan(actions, plan.delaySeconds(), plan.predecessorId());
        return new Wording(title, body, system, choices, labels, rules, startsAt, endsAt, next);
    }

    Wording withoutActions() {
        return new Wording(
                title, body, system, choices, labels, rules, startsAt, endsAt, ActionPlan.NONE);
    }

    public Wording during(@Nullable Instant start, Instant end) {
        return new Wording(title, body, system, choices, labels, rules, start, end, plan);
    }
}
