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

/** Read-only routes that give notification-service the state of comments and mutes. */
@Path("/internal/v1/discussions")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalDiscussionResource {
    private final DiscussionStates states;

    InternalDiscussionResource(DiscussionStates states) {
        this.states = states;
    }

    /** The ids of the comments or accounts to look up. */
    public record IdsRequest(@NotNull @Size(max = 1000) List<@NotNull UUID> ids) {}

    /** Returns the state of each comment. Unknown ids are left out. */
    @POST
    @Path("/comments")
    public List<CommentState> comments(@NotNull @Valid IdsRequest request) {
        return states.comments(request.ids());
    }

    /** Returns the active mutes of these accounts. */
    @POST
    @Path("/mutes")
    public List<Mute> mutes(@NotNull @Valid IdsRequest request) {
        return states.mutes(request.ids());
    }
}
