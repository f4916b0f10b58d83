package com.rechain.dao.voting.counting.result;

import com.rechain.dao.platform.cache.response.PageParts;
import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.http.export.DownloadName;
import com.rechain.dao.platform.http.export.TableDownloads;
import com.rechain.dao.platform.http.export.TableFormat;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.FileResponse;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.runtime.MemoryFirst;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.VoteTitleLookup;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.access.CacheableResponses;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Shows the certified result of a vote over HTTP. */
@Path("/api/v1/proposals/{id}/result")
@Tag(name = "votes")
@Problems("not-found: no such proposal, or you may not see it")
@Problems("result-not-ready, with endsAt")
@Problems("no-result: the vote was canceled")
@Problems("result-sealed: hidden until voting closes, and not certified yet")
public class ResultResource {
    private final BoxAccess boxes;
    private final ResultService results;
    private final CacheableResponses responses;
    private final PrimaryFirstReads reads;
    private final MissingResultProblems missing;
    private final TableDownloads downloads;
    private final VoteTitleLookup titles;
    private final MemoryFirst memory;
    private final PageParts parts;

    ResultResource(
            BoxAccess boxes,
            ResultService results,
            CacheableResponses responses,
            PrimaryFirstReads reads,
            MissingResultProblems missing,
            TableDownloads downloads,
            VoteTitleLookup titles,
            MemoryFirst memory,
            PageParts parts) {
        this.parts = parts;
        this.memory = memory;
        this.boxes = boxes;
        this.results = results;
        this.responses = responses;
        this.reads = reads;
        this.missing = missing;
        this.downloads = downloads;
        this.titles = titles;
    }

    @GET
    @Operation(
            operationId = "result",
            summary = "The certified result",
            description =
                    "Counted again from every ballot after the close. With explain=true it includes each step of the arithmetic: as a sentence,"
                            + " and as a code with its numbers, for clients in other languages.")
    @APIResponseSchema(value = ResultView.class, responseDescription = "The result")
    @APIResponse(responseCode = "304", description = "Unchanged: If-None-Match has its ETag")
    public CompletionStage<Response> result(
            @PathParam("id") UUID proposalId,
            @QueryParam("explain") @DefaultValue("false") boolean explain,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String known) {
        return memory.answer(() -> boxes.ifVisible(proposalId, box -> find(box, explain, known)));
    }

    private Response find(Box box, boolean explain, @Nullable String known) {
        Optional<PreparedResponse> found = results.find(box.proposalId(), explain);
        if (found.isEmpty()) {
            return ProblemResponses.of(missing.why(box));
        }
        parts.forMembers(
                box.spaceId(),
                found.get().validUntil(),
                List.of(ResultService.tag(box.proposalId())));
        return responses.respond(box, found.get(), known);
    }

    @GET
    @Path("/export")
    @RunOnVirtualThread
    @Operation(
            operationId = "exportResult",
            summary = "The certified result as a table, for spreadsheets",
            description =
                    "One row for each option. A vote of a meeting also has its attendance. The SHA-256 of the file follows it in the trailer Repr-Digest.")
    @FileResponse(
            description = "The file",
            mediaTypes = {"text/csv", FileResponse.XLSX})
    @Problems("malformed-request: format")
    public Response export(
            @PathParam("id") UUID proposalId,
            @QueryParam("format")
                    @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.STRING,
                                            enumeration = {"csv", "xlsx"},
                                            defaultValue = "csv"))
                    @Nullable String format) {
        TableFormat wanted = TableFormat.of(format);
        return boxes.ifVisible(
                proposalId,
                box ->
                        reads.read(connection -> ResultRows.find(connection, proposalId))
                                .map(result -> file(box, result, wanted))
                                .orElseGet(() -> ProblemResponses.of(missing.why(box))));
    }

    private Response file(Box box, StoredResult result, TableFormat format) {
        String title = titles.find(box.proposalId());
        WeightScale scale =
                reads.read(connection -> ElectorateRows.scale(connection, box.proposalId()));
        return downloads.file(
                new DownloadName("result", box.proposalId().toString(), title),
                format,
                new ResultTable(result, box, title, scale));
    }
}
