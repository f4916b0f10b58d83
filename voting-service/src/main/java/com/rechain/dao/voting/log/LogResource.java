package com.rechain.dao.voting.log;

import com.rechain.dao.platform.cache.response.ConditionalResponses;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.FileResponse;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.log.Tile;
import com.rechain.dao.tally.note.SignedReceipt;
import com.rechain.dao.voting.log.store.LogKeyRows.PublishedKey;
import com.rechain.dao.voting.log.store.SignedCheckpoint;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP routes of the public log. They need no sign-in, because the log has only hashes. */
@Path("/log")
@Tag(name = "log")
@RunOnVirtualThread
public class LogResource {
    /** The cache tag of all tiles. */
    public static final String TILES = "log-tiles";

    private static final String TEXT = "text/plain;charset=UTF-8";
    private static final String CACHE_BRIEFLY = "public, max-age=1";
    private static final String CACHE_FOREVER = "public, max-age=31536000, immutable";

    private final LogReads log;

    LogResource(LogReads log) {
        this.log = log;
    }

    /** The public keys that sign checkpoints and receipts. */
    public record LogKeys(
            @Schema(
                            description =
                                    "Those that sign or have signed checkpoints, oldest first. Each is named like its origin")
                    List<PublishedKey> checkpoints,
            @Schema(description = "Those that sign or have signed receipts, oldest first")
                    List<PublishedKey> receipts) {}

    @GET
    @Path("/checkpoint")
    @Operation(
            operationId = "logCheckpoint",
            summary = "The newest checkpoint of the public log",
            description =
                    "A signed note, as C2SP tlog-checkpoint describes it. docs/formats/log.md explains the log.")
    @FileResponse(description = "The checkpoint", mediaTypes = MediaType.TEXT_PLAIN)
    @Problems("not-found: the log is just beginning")
    public Response checkpoint() {
        return text(
                log.head().newest().map(SignedCheckpoint::note),
                "The log has no checkpoint yet. Try again in a second.");
    }

    @GET
    @Path("/witnessed")
    @Operation(
            operationId = "witnessedCheckpoint",
            summary = "The newest checkpoint that witnesses have cosigned")
    @FileResponse(description = "The checkpoint", mediaTypes = MediaType.TEXT_PLAIN)
    @Problems("not-found: no witness has cosigned")
    public Response witnessed() {
        return text(
                Optional.ofNullable(log.head().witnessed()).map(SignedCheckpoint::note),
                "No witness has cosigned this log.");
    }

    @GET
    @Path("/keys")
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "logKeys",
            summary = "The public keys of checkpoints and receipts, also the earlier ones")
    @APIResponseSchema(value = LogKeys.class, responseDescription = "The keys")
    public Response keys() {
        Map<Boolean, List<PublishedKey>> ofReceipts =
                log.keys().stream()
                        .collect(
                                Collectors.partitioningBy(
                                        key -> key.key().startsWith(SignedReceipt.KEY_NAME + "+")));
        return Response.ok(
                        new LogKeys(
                                ofReceipts.getOrDefault(false, List.of()),
                                ofReceipts.getOrDefault(true, List.of())))
                .header(HttpHeaders.CACHE_CONTROL, CACHE_BRIEFLY)
                .build();
    }

    @GET
    @Path("/tile/{level}/{index:.+}")
    @Operation(
            operationId = "logTile",
            summary = "A tile of hashes or entries, as C2SP tlog-tiles describes it")
    @FileResponse(description = "The tile", mediaTypes = MediaType.APPLICATION_OCTET_STREAM)
    @Problems("not-found: the log has no such tile")
    public Response tile(
            @PathParam("level") @Parameter(description = "0 to 7, or `entries`") String level,
            @PathParam("index")
                    @Parameter(
                            description =
                                    "Such as `000`, `x001/234` or `000.p/5`; its slashes are not escaped")
                    String index) {
        return Tile.parse(level + "/" + index)
                .flatMap(tile ->
                        log.tile(tile)
                                .map(bytes ->
                                        Response.ok(bytes, MediaType.APPLICATION_OCTET_STREAM)
                                                .header(
                                                        HttpHeaders.CACHE_CONTROL,
                                                        tile.isFull()
                                                                ? CACHE_FOREVER
                                                                : CACHE_BRIEFLY)
                                                .header(ConditionalResponses.CACHE_TAG, TILES)
                                                .build()))
                .orElseGet(() -> notFound("The log has no such tile."));
    }

    @GET
    @Path("/proof/{id}/{hash}")
    @Operation(
            operationId = "logProof",
            summary = "The proof that a ballot or another record is in the log",
            description =
                    "A checkpoint with the audit path, as C2SP tlog-proof describes it. It exists about a second after the receipt.")
    @FileResponse(description = "The proof", mediaTypes = MediaType.TEXT_PLAIN)
    @Problems("not-found: it is not in the log, or not yet")
    public Response proof(
            @PathParam("id") @Parameter(description = "The proposalId of the receipt")
                    UUID proposalId,
            @PathParam("hash") @Parameter(description = "The ballotHash of the receipt")
                    String hash) {
        if (!hash.matches("[0-9a-f]{64}")) {
            return notFound(
                    "A hash has 64 hexadecimal digits in lower case, like the ballotHash of a receipt.");
        }
        return text(
                log.proof(new LogEntry(proposalId, hash)),
                "This is not in the log. A new ballot takes about a second.");
    }

    private static Response text(Optional<?> text, String ifMissing) {
        return text.map(found ->
                        Response.ok(found.toString(), TEXT)
                                .header(HttpHeaders.CACHE_CONTROL, CACHE_BRIEFLY)
                                .build())
                .orElseGet(() -> notFound(ifMissing));
    }

    private static Response notFound(String detail) {
        return ProblemResponses.of(PlatformProblem.NOT_FOUND.with(detail));
    }
}
