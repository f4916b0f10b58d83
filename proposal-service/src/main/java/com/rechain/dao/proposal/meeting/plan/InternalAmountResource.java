package com.rechain.dao.proposal.meeting.plan;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.proposal.meeting.MeetingRows;
import com.rechain.dao.proposal.proposal.content.WeightAmounts;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.UUID;

/** Lists for user-service the meetings that block a change of a space's weight decimals. */
@Path("/internal/v1/meetings/waiting-with-amounts")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalAmountResource {

    private final MeetingRows meetings;

    InternalAmountResource(MeetingRows meetings) {
        this.meetings = meetings;
    }

    /** The titles of unfinished meetings whose locked rules name an amount of weight. */
    @GET
    public List<String> titles(@QueryParam("spaceId") @NotNull UUID spaceId) {
        return meetings.unfinished(spaceId)
                .filter(meeting ->
                        meeting.items().stream()
                                .anyMatch(item ->
                                        item.voting() != null
                                                && WeightAmounts.hasAmounts(
                                                        item.voting().rules(), null)))
                .map(meeting -> meeting.details().title())
                .toList();
    }
}
