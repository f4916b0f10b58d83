package com.rechain.dao.proposal.comment.state;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.proposal.comment.state.DiscussionStates.CommentState;
import com.rechain.dao.proposal.comment.state.DiscussionStates.Mute;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Tells notification-service the state of comments and mutes. It changes nothing. */
@Path("/internal/v1/discussions")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalDiscussionResource {
    private final DiscussionStates states;

    InternalDiscussionResource(DiscussionStates states) {
        this.states = states;
    }

    /** What is asked for. */
    public record IdsRequest(@NotNull @Size(max = 1000) List<@NotNull UUID> ids) {}

    /** Those of the comments that exist. */
    @POST
    @Path("/comments")
    @Operation(hidden = true)
    public List<CommentState> comments(@NotNull @Valid IdsRequest request) {
        return states.comments(request.ids());
    }

    /** Where these accounts are muted. */
    @POST
    @Path("/mutes")
    @Operation(hidden = true)
    public List<Mute> mutes(@NotNull @Valid IdsRequest request) {
        return states.mutes(request.ids());
    }
}
