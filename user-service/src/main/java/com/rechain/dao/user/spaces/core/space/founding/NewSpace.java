package com.rechain.dao.user.spaces.core.space.founding;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.user.shared.text.Slug;
import com.rechain.dao.user.spaces.core.kind.SpaceKind;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.space.lookup.Visibility;
import com.rechain.dao.user.spaces.core.template.Joining;
import com.rechain.dao.user.spaces.core.template.SpaceTemplate;
import org.jspecify.annotations.Nullable;

/**
 * The values of a space to create.
 *
 * @param ballotLinks whether members can vote by an emailed link, without signing in
 * @param template chooses its first settings; null for the default settings
 * @param timeZone the time zone of its votes, if a template is used; null for the founder's
 * @param countRepresented whether the quorum counts members for whom a delegate votes
 * @param token the ERC-20 token that gives its weights; null in a member space
 * @param proposalThreshold the weight needed to publish in a token space; null for the default
 */
public record NewSpace(
        Slug slug,
        String name,
        String about,
        Visibility visibility,
        Joining joining,
        boolean joinWithoutWeight,
        boolean ballotLinks,
        @Nullable SpaceTemplate template,
        @Nullable String timeZone,
        boolean countRepresented,
        WeightScale scale,
        @Nullable TokenRule token,
        @Nullable String proposalThreshold) {

    public SpaceKind kind() {
        return SpaceKinds.of(token);
    }
}
