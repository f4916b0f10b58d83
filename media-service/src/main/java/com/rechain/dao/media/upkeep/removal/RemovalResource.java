package com.rechain.dao.media.upkeep.removal;

import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP route that removes files. */
@Path("/api/v1/uploads/{id}")
@Tag(name = "uploads")
@Authenticated
@RunOnVirtualThread
public class RemovalResource {
    private final FileRemovalService removals;
    private final CurrentCaller caller;

    RemovalResource(FileRemovalService removals, CurrentCaller caller) {
        this.removals = removals;
        this.caller = caller;
    }

    @DELETE
    @Operation(
            operationId = "removeFile",
            summary = "Removes a file",
            description =
                    "People can remove their own files as long as nothing uses them. Moderators of the space and operators of"
                            + " the platform can remove every file, for good: the moderation log shows their reason, and the"
                            + " same file cannot be uploaded there again. Shared caches forget it within a day.")
    @APIResponse(responseCode = "204", description = "It is removed")
    @Problems("malformed-request: moderators need a reason")
    @Problems({"forbidden", "not-found", "file-in-use", "membership-unknown", "unavailable"})
    public Response remove(
            @Parameter(description = "The key of the file") @PathParam("id") String key,
            @Parameter(description = "Why a moderator removes it, at most 1,000 characters")
                    @QueryParam("reason")
                    @Nullable String reason) {
        return FileKey.parse(key)
                .map(parsed -> removals.remove(parsed, caller.require(), reason))
                .orElseGet(() ->
                        Optional.of(PlatformProblem.NOT_FOUND.with("No file has such a key.")))
                .map(ProblemResponses::of)
                .orElseGet(() -> Response.noContent().build());
    }
}
