package com.rechain.dao.voting.secret.ballot;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.secret.election.ElectionKeys;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Serves the data that a voter needs to encrypt a ballot. */
@Path("/api/v1/proposals/{id}/ballot/credential")
@Tag(name = "votes")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class CredentialResource {
    private final BoxAccess boxes;
    private final Credentials credentials;
    private final CurrentCaller caller;

    CredentialResource(BoxAccess boxes, Credentials credentials, CurrentCaller caller) {
        this.boxes = boxes;
        this.credentials = credentials;
        this.caller = caller;
    }

    /** The election, and the caller's private credential for it. */
    public record BallotCredential(
            @Schema(description = "The election of Belenios 3.3.0, byte for byte") String election,
            @Schema(description = "Signs my ballot") String credential,
            @Schema(description = "All who hold the key, as Belenios lists them, byte for byte")
                    String trustees,
            @Schema(
                            description =
                                    "The record SECRET_SETUP, byte for byte. Encrypt only if it names this election and is in the log")
                    String setup,
            @Schema(
                            description =
                                    "The record PUBLISHED, byte for byte. Encrypt only if it has the text and the options that the voter sees, and is in the log")
                    String published) {}

    @GET
    @Operation(
            operationId = "myCredential",
            summary = "What I need to encrypt my ballot in a secret vote")
    @APIResponseSchema(
            value = BallotCredential.class,
            responseDescription = "The election and my credential")
    @Problems("not-eligible: no weight in the frozen electorate")
    @Problems("not-found: no such proposal, or you may not see it")
    @Problems("state-conflict: the vote is not secret, has not opened, or has ended")
    public Response credential(@PathParam("id") UUID proposalId) {
        UUID userId = caller.require().userId();
        return boxes.ifVisible(proposalId, box -> of(box, userId));
    }

    private Response of(Box box, UUID userId) {
        Optional<ElectionKeys> keys = credentials.keys(box.proposalId());
        if (keys.isEmpty()) {
            return ProblemResponses.of(
                    PlatformProblem.STATE_CONFLICT.with(
                            "There are credentials only while a secret vote is open."));
        }
        Credentials.Setup setup = credentials.setup(box.proposalId());
        return credentials
                .frozenId(box, userId)
                .map(id ->
                        new BallotCredential(
                                credentials.election(box.proposalId()).orElseThrow().text(),
                                keys.get().credential(id).text(),
                                setup.trustees(),
                                setup.record(),
                                setup.published()))
                .map(Ok::privateNoStore)
                .orElseGet(() ->
                        ProblemResponses.of(
                                VotingProblem.NOT_ELIGIBLE.with(
                                        "You had no weight in this space when the electorate was frozen.")));
    }
}
