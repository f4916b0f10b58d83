package com.rechain.dao.proposal.search;

import com.rechain.dao.platform.cache.spec.Tags;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The cache tags that invalidate responses about proposals, in this service and in a CDN. */
public final class ProposalCacheTags {
    /** Responses about one proposal. */
    public static final String PROPOSAL = "proposal";

    /** Lists of one space, or over all public spaces. */
    static final String LISTS = "proposals";

    /** All responses about a space, which may stop being public. */
    public static final String SPACE = "space";

    private ProposalCacheTags() {}

    /** The tags of a response about the proposal {@code id} in the caches of this service. */
    public static List<String> ofProposal(UUID id) {
        return List.of(Tags.of(PROPOSAL, id));
    }

    /** The tag of the list with this key. */
    static String lists(ListKey key) {
        return key.spaceId() == null ? LISTS : Tags.of(LISTS, key.spaceId());
    }

    /**
     * The tags of a list in shared caches. Without {@code spaceId} it is the list over all public
     * spaces.
     */
    static List<String> ofList(@Nullable UUID spaceId) {
        return spaceId == null
                ? List.of(LISTS)
                : List.of(Tags.of(LISTS, spaceId), Tags.of(SPACE, spaceId));
    }

    /** The tags of a response about the proposal {@code id} in shared caches. */
    public static List<String> forCdn(UUID id, UUID spaceId) {
        return List.of(Tags.of(PROPOSAL, id), Tags.of(SPACE, spaceId));
    }
}
