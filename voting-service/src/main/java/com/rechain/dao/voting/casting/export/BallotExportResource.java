package com.rechain.dao.voting.casting.export;

import com.rechain.dao.platform.http.export.DownloadName;
import com.rechain.dao.platform.http.export.TableContent;
import com.rechain.dao.platform.http.export.TableDownloads;
import com.rechain.dao.platform.http.export.TableFormat;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.FileResponse;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.box.VoteTitleLookup;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.access.HiddenTallyCheck;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes to all ballots of a vote as a file, and to the checksum of that file. */
@Path("/api/v1/proposals/{id}/ballots/export")
@Tag(name = "votes")
@RunOnVirtualThread
@Problems("malformed-request: format")
@Problems("not-found: no such proposal, or you may not see it")
@Problems("result-sealed: hidden until voting closes")
public class BallotExportResource {
    private static final String NAMES_DESCRIPTION =
            "Whether the last column has the present names of the voters. By default true for XLSX and false for CSV.";

    private final BoxAccess access;
    private final VoteTitleLookup titles;
    private final HiddenTallyCheck hiddenTallyCheck;
    private final BallotTables ballots;
    private final TableDownloads downloads;

    BallotExportResource(
            BoxAccess access,
            VoteTitleLookup titles,
            HiddenTallyCheck hiddenTallyCheck,
            BallotTables ballots,
            TableDownloads downloads) {
        this.access = access;
        this.titles = titles;
        this.hiddenTallyCheck = hiddenTallyCheck;
        this.ballots = ballots;
        this.downloads = downloads;
    }

    @GET
    @Operation(
            operationId = "exportBallots",
            summary = "All ballots of a proposal as a table, for spreadsheets",
            description =
                    "One row for each voter, sorted by their ids. The SHA-256 of the file follows it in the trailer Repr-Digest. In CSV, an"
                            + " apostrophe is put before text that a spreadsheet would calculate. A vote that allows paper has the column onPaper.")
    @FileResponse(
            description = "The file",
            mediaTypes = {"text/csv", FileResponse.XLSX})
    public Response export(
            @PathParam("id") UUID proposalId,
            @QueryParam("format")
                    @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.STRING,
                                            enumeration = {"csv", "xlsx"},
                                            defaultValue = "csv"))
                    @Nullable String format,
            @QueryParam("names") @Parameter(description = NAMES_DESCRIPTION)
                    @Nullable Boolean names) {
        TableFormat wanted = TableFormat.of(format);
        return whenVisible(
                proposalId,
                withNames(names, wanted),
                table ->
                        downloads.file(
                                new DownloadName(
                                        "ballots", proposalId.toString(), titles.find(proposalId)),
                                wanted,
                                table));
    }

    @GET
    @Path("/checksum")
    @Operation(
            operationId = "ballotsChecksum",
            summary = "The SHA-256 of the exported ballots",
            description =
                    "A line for `sha256sum --check`. Without names it stays the same once voting has closed.")
    @FileResponse(
            description = "The checksum and the name of the file",
            mediaTypes = MediaType.TEXT_PLAIN)
    public Response checksum(
            @PathParam("id") UUID proposalId,
            @QueryParam("format")
                    @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.STRING,
                                            enumeration = {"csv", "xlsx"},
                                            defaultValue = "csv"))
                    @Nullable String format,
            @QueryParam("names") @Parameter(description = NAMES_DESCRIPTION)
                    @Nullable Boolean names) {
        TableFormat wanted = TableFormat.of(format);
        return whenVisible(
                proposalId,
                withNames(names, wanted),
                table -> downloads.checksum("ballots-" + proposalId, wanted, table));
    }

    /** CSV has names only on request: names change, and auditors rely on the CSV's checksum. */
    private static boolean withNames(@Nullable Boolean wanted, TableFormat format) {
        return wanted == null ? format == TableFormat.XLSX : wanted;
    }

    private Response whenVisible(
            UUID proposalId, boolean withNames, Function<TableContent, Response> answer) {
        return access.ifVisible(
                proposalId,
                box ->
                        hiddenTallyCheck
                                .refusalOfBallots(box)
                                .map(ProblemResponses::of)
                                .orElseGet(() -> answer.apply(ballots.of(box, withNames))));
    }
}
