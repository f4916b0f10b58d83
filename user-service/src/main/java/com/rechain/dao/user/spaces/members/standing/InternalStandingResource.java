package com.rechain.dao.user.spaces.members.standing;

import com.rechain.dao.platform.http.internal.InternalOnly;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;

/** Reports to notification-service whether mail recipients are members, invited or banned. */
@Path("/internal/v1/standings")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalStandingResource {
    private final AccountStandingLookup standings;

    InternalStandingResource(AccountStandingLookup standings) {
        this.standings = standings;
    }

    /** The account and space pairs to look up. */
    public record StandingsRequest(
            @NotNull @Size(min = 1, max = 1000) List<@NotNull @Valid AccountInSpace> people) {}

    /** The standing of each requested pair, in any order. */
    public record StandingsView(List<StandingView> standings) {}

    @POST
    public StandingsView standings(@NotNull @Valid StandingsRequest request) {
        return new StandingsView(standings.findAll(request.people()));
    }
}
