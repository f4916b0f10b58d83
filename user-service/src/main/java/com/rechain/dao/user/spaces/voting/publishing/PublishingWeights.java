package com.rechain.dao.user.spaces.voting.publishing;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.kind.KindSpecific;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.governance.settings.SettingsView;
import com.rechain.dao.user.spaces.voting.electorate.ElectorateService;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The facts for publishing a proposal that depend on where a space's weights come from. */
public interface PublishingWeights extends KindSpecific {
    /** The weight to compare with the publishing threshold; null if this author needs none. */
    @Nullable Weight authorWeight(
            SettingsView space, @Nullable SpaceRole role, PublishingQuestion question);

    /** A lower bound of the total weight; null unless a secret vote needs it. */
    @Nullable String leastTotal(SettingsView space, boolean isSecret);

    /** A human-readable reason why no vote can be held at {@code now}; null if one can. */
    default @Nullable String obstacle(SettingsView space, Instant now, boolean isSecret) {
        return null;
    }

    /** Reads the weights of a member space from its ledger. */
    @ApplicationScoped
    class ForMembers implements PublishingWeights {
        private final ElectorateService electorates;

        ForMembers(ElectorateService electorates) {
            this.electorates = electorates;
        }

        @Override
        public Weight authorWeight(
                SettingsView space, @Nullable SpaceRole role, PublishingQuestion question) {
            return electorates.weightBefore(space.spaceId(), question.userId(), question.before());
        }

        @Override
        public @Nullable String leastTotal(SettingsView space, boolean isSecret) {
            return isSecret ? electorates.leastTotal(space.spaceId()).toString() : null;
        }
    }
}
