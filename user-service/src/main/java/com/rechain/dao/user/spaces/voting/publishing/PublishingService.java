package com.rechain.dao.user.spaces.voting.publishing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.core.limit.SpaceLimits;
import com.rechain.dao.user.spaces.core.limit.SpaceRestrictions;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.weight.WeightScaleRows;
import com.rechain.dao.user.spaces.governance.settings.ScaledSettings;
import com.rechain.dao.user.spaces.governance.settings.SettingsOutcome;
import com.rechain.dao.user.spaces.governance.settings.SettingsService;
import com.rechain.dao.user.spaces.governance.settings.SettingsView;
import com.rechain.dao.user.spaces.voting.publishing.PublishingFacts.RefusedChange;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Collects the facts that decide whether a user may publish a proposal, from the primary. */
@ApplicationScoped
public class PublishingService {
    private static final String NO_THRESHOLD = "0";

    private final SettingsService settings;
    private final Roster roster;
    private final SpaceLimits limits;
    private final Primary primary;
    private final List<PublishingWeights> weightsByKind;

    PublishingService(
            SettingsService settings,
            Roster roster,
            SpaceLimits limits,
            Primary primary,
            @All List<PublishingWeights> weightsByKind) {
        this.settings = settings;
        this.roster = roster;
        this.limits = limits;
        this.primary = primary;
        this.weightsByKind = weightsByKind;
    }

    /** The facts for {@code question}; empty if there is no such space. */
    Optional<PublishingFacts> facts(UUID spaceId, PublishingQuestion question) {
        SpaceRestrictions terms = limits.find(spaceId).orElse(null);
        if (terms == null) {
            return Optional.empty();
        }
        ScaledSettings present = settings.current(spaceId);
        PublishingFacts facts = facts(present.settings(), terms, present.scale(), question);
        // Weights and settings are separate reads. Retry if the decimals changed in between.
        boolean hasWeights =
                facts.weight() != null
                        || facts.leastTotalWeight() != null
                        || !question.changes().isEmpty();
        return !hasWeights || present.scale().equals(scale(spaceId))
                ? Optional.of(facts)
                : facts(spaceId, question);
    }

    private WeightScale scale(UUID spaceId) {
        return primary.call(c -> WeightScaleRows.current(c, spaceId));
    }

    private PublishingFacts facts(
            SettingsView present,
            SpaceRestrictions terms,
            WeightScale scale,
            PublishingQuestion question) {
        UUID spaceId = present.spaceId();
        boolean isSecret = Boolean.TRUE.equals(question.secret());
        PublishingWeights weights = present.settings().kind().select(weightsByKind);
        boolean needsWeight = !present.settings().proposing().threshold().equals(NO_THRESHOLD);
        SpaceRole role = roster.role(spaceId, question.userId()).orElse(null);
        return new PublishingFacts(
                role,
                needsWeight ? weights.authorWeight(present, role, question) : null,
                present,
                refused(spaceId, question.changes()),
                terms.closedReason(),
                terms.limits().openProposals(),
                scale.decimals(),
                scale.unit(),
                weights.leastTotal(present, isSecret),
                present.settings().token(),
                weights.obstacle(present, question.before(), isSecret));
    }

    private List<RefusedChange> refused(UUID spaceId, List<ObjectNode> changes) {
        List<RefusedChange> refused = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            String why = refusal(settings.preview(spaceId, changes.get(i)));
            if (why != null) {
                refused.add(new RefusedChange(i, why));
            }
        }
        return refused;
    }

    private static @Nullable String refusal(SettingsOutcome outcome) {
        return switch (outcome) {
            case SettingsOutcome.Set _ -> null;
            case SettingsOutcome.Invalid(String why) -> why;
            case SettingsOutcome.Refused(var problem) -> problem.detail();
            case SettingsOutcome.Stale _,
                    SettingsOutcome.NotAllowed _,
                    SettingsOutcome.OnlyByProposal _,
                    SettingsOutcome.UnknownSpace _ ->
                    throw new IllegalStateException("A preview cannot end with " + outcome);
        };
    }
}
