package com.rechain.dao.proposal.proposal.content;

import com.rechain.dao.proposal.proposal.action.ActionPlan;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Converter;
import org.jspecify.annotations.Nullable;

/** Stores a proposal's actions as canonical JSON in a text column; null if there are none. */
@Converter
public class ActionPlanConverter
        implements AttributeConverter<@Nullable ActionPlan, @Nullable String> {
    @Override
    public @Nullable String convertToDatabaseColumn(@Nullable ActionPlan plan) {
        return plan == null ? null : plan.stored();
    }

    @Override
    public ActionPlan convertToEntityAttribute(@Nullable String column) {
        return ActionPlan.parse(column);
    }
}
