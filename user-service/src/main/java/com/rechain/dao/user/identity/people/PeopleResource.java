package com.rechain.dao.user.identity.people;

import com.rechain.dao.platform.cache.response.PageParts;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.runtime.MemoryFirst;
import com.rechain.dao.user.identity.account.lookup.PublicAccountView;
import com.rechain.dao.user.shared.text.Handle;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Finds people over HTTP by their handle or by a list of ids. */
@Path("/api/v1/users")
@Tag(name = "users")
@Produces(MediaType.APPLICATION_JSON)
public class PeopleResource {
    private final PeopleReads reads;
    private final MemoryFirst memory;
    private final PageParts parts;

    PeopleResource(PeopleReads reads, MemoryFirst memory, PageParts parts) {
        this.parts = parts;
        this.memory = memory;
        this.reads = reads;
    }

    /** The people that were found. */
    @Schema(name = "People")
    record People(List<PublicAccountView> items) {}

    @GET
    @Operation(
            operationId = "findUsers",
            summary = "Find people by handle or by ids",
            description =
                    "Send either handle or up to 100 times id. People who are not found are left out of the list.")
    @APIResponseSchema(People.class)
    public CompletionStage<Response> find(
            @Parameter(description = "The whole handle, in any case", example = "ada")
                    @QueryParam("handle")
                    @Nullable String handle,
            @Parameter(description = "The id of an account. Repeat the parameter for each")
                    @QueryParam("id")
                    @Size(max = 100)
                    List<String> ids) {
        if ((handle == null) == ids.isEmpty()) {
            throw malformed("handle", "one-of", "send either handle or id");
        }
        return memory.answer(() -> found(handle, ids));
    }

    private Response found(@Nullable String handle, List<String> ids) {
        List<PublicAccountView> found =
                handle == null
                        ? reads.find(ids.stream().map(PeopleResource::id).toList())
                        : Handle.parse(handle).flatMap(reads::find).stream().toList();
        if (handle == null) {
            // Lets the gateway cache the response for all users, until a profile changes.
            parts.forAnyone(found.stream().map(one -> PublicAccountView.tag(one.id())).toList());
        }
        return Response.ok(new People(found)).build();
    }

    private static UUID id(String text) {
        try {
            return UUID.fromString(text);
        } catch (IllegalArgumentException _) {
            throw malformed("id", "type", "this is not a valid id");
        }
    }

    private static ProblemException malformed(String field, String rule, String why) {
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST
                        .with(field + ": " + why + ".")
                        .because(field, rule, why));
    }
}
