package com.rechain.dao.voting.counting.result;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.export.DownloadName;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.VoteTitleLookup;
import com.rechain.dao.voting.box.access.BoxAccess;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.BufferedWriter;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP route to a closed vote as a file that {@code ./dao tally} counts. */
@Path("/api/v1/proposals/{id}/ballots/export/vote-file")
@Tag(name = "votes")
@RunOnVirtualThread
public class VoteFileResource {
    private final BoxAccess boxes;
    private final PrimaryFirstReads reads;
    private final VoteFiles files;
    private final MissingResultProblems missing;
    private final VoteTitleLookup titles;

    VoteFileResource(
            BoxAccess boxes,
            PrimaryFirstReads reads,
            VoteFiles files,
            MissingResultProblems missing,
            VoteTitleLookup titles) {
        this.boxes = boxes;
        this.reads = reads;
        this.files = files;
        this.missing = missing;
        this.titles = titles;
    }

    @GET
    @Operation(
            operationId = "exportVoteFile",
            summary = "A closed vote as a vote file",
            description =
                    "The options, the rules, the size of the electorate and the counted ballots, without voters and reasons."
                            + " `./dao tally` counts it to the certified result. docs/formats/vote-file.md describes it.")
    @APIResponse(
            responseCode = "200",
            description = "The file",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(type = SchemaType.OBJECT)))
    @Problems("not-found: no such proposal, or you may not see it")
    @Problems("result-not-ready, with endsAt")
    @Problems("no-result: the vote was canceled")
    @Problems("secret-vote: no ballot can be read")
    @Problems("result-sealed: hidden until voting closes, and not certified yet")
    public Response voteFile(@PathParam("id") UUID proposalId) {
        return boxes.ifVisible(proposalId, this::downloadIfCertified);
    }

    private Response downloadIfCertified(Box box) {
        if (box.rules().isSecret()) {
            return ProblemResponses.of(missing.secretVoteProblem(box));
        }
        Versioned<Optional<StoredResult>> result =
                reads.read(0, connection -> ResultRows.find(connection, box.proposalId()));
        return result.value()
                .map(certified -> download(box, certified, result.version()))
                .orElseGet(() -> ProblemResponses.of(missing.why(box)));
    }

    private Response download(Box box, StoredResult result, long requiredMicros) {
        StreamingOutput body =
                output -> {
                    Writer text = new BufferedWriter(new OutputStreamWriter(output, UTF_8));
                    files.write(box, result, requiredMicros, text);
                    text.flush();
                };
        DownloadName name =
                new DownloadName(
                        "vote", box.proposalId().toString(), titles.find(box.proposalId()));
        return Response.ok(body)
                .type(MediaType.APPLICATION_JSON)
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                .header(HttpHeaders.CONTENT_DISPOSITION, name.disposition("json"))
                .build();
    }
}
