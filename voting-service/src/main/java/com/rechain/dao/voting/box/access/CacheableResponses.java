package com.rechain.dao.voting.box.access;

import com.rechain.dao.platform.cache.response.ConditionalResponses;
import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.space.SpaceVisibility;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds responses about a vote that shared caches may keep, unless its space is private. */
@ApplicationScoped
public class CacheableResponses {
    private final SpaceVisibility visibility;
    private final ConditionalResponses responses;

    CacheableResponses(SpaceVisibility visibility, ConditionalResponses responses) {
        this.visibility = visibility;
        this.responses = responses;
    }

    public Response respond(Box box, PreparedResponse answer, @Nullable String ifNoneMatch) {
        return visibility.isPrivate(box.spaceId())
                ? responses.uncached(answer, ifNoneMatch).build()
                : responses.shared(answer, ifNoneMatch, tags(box)).build();
    }

    /** The response if there is no such proposal, or the caller may not see it. */
    public static Response noProposal() {
        return ProblemResponses.of(PlatformProblem.NOT_FOUND.with("There is no such proposal."));
    }

    private static List<String> tags(Box box) {
        return List.of(Tags.of("proposal", box.proposalId()), SpaceVisibility.tag(box.spaceId()));
    }
}
