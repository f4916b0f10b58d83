package com.rechain.dao.voting.overview.myvotes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.voting.overview.summary.VoteSummary;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A person's votes in all spaces, as a start page shows them. */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record VoteOverview(
        @Schema(description = "The first page of /users/me/pending-votes")
                Page<PendingVote> pending,
        @Schema(
                        description =
                                "The first page of /users/me/votes, without the open votes of meetings")
                List<MyVote> voted,
        @Schema(
                        description =
                                "As /users/me/ineligible-votes; null if it cannot be found at the moment")
                @Nullable List<IneligibleVote> ineligible,
        @Schema(description = "Those of the pending votes and of those that I have voted on")
                List<VoteSummary> summaries) {}
