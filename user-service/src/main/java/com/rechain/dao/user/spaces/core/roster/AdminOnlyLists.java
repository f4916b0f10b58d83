package com.rechain.dao.user.spaces.core.roster;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceReads;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** Serves the lists of a space that only its owners and admins may see. */
@ApplicationScoped
public class AdminOnlyLists {
    private final SpaceReads spaces;
    private final RoleReads roles;
    private final CurrentCaller caller;

    AdminOnlyLists(SpaceReads spaces, RoleReads roles, CurrentCaller caller) {
        this.spaces = spaces;
        this.roles = roles;
        this.caller = caller;
    }

    /** Responds with the result of {@code list} for the space id, or 403 for non-admins. */
    public Response respondIfAdmin(String idOrSlug, Function<UUID, ?> list) {
        UUID me = caller.require().userId();
        SpaceView space = spaces.require(idOrSlug, Optional.of(me));
        if (roles.role(space.id(), me).filter(SpaceRole::isOwnerOrAdmin).isEmpty()) {
            return ProblemResponses.of(
                    PlatformProblem.FORBIDDEN.with(
                            "Only the owners and admins of a space may see this list."));
        }
        return Ok.forTheCaller(list.apply(space.id()));
    }
}
