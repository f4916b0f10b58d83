package com.rechain.dao.media.upload;

import com.rechain.dao.media.storage.file.FileView;
import com.rechain.dao.media.storage.space.SpaceAccess;
import com.rechain.dao.media.upload.UploadService.ReceivedFile;
import com.rechain.dao.media.upload.body.BodyReceiver;
import com.rechain.dao.media.upload.body.FileName;
import com.rechain.dao.media.upload.body.TemporaryFile;
import com.rechain.dao.media.upload.body.UploadSlots;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.Created;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP route that accepts a whole file, or the first part of one. */
@Path("/api/v1/uploads")
@Tag(name = "uploads")
@Authenticated
@RunOnVirtualThread
public class UploadResource {
    private final UploadService uploads;
    private final PartialUploads partialUploads;
    private final BodyReceiver receiver;
    private final UploadSlots slots;
    private final UploadMetrics metrics;
    private final SpaceAccess access;
    private final CurrentCaller caller;

    UploadResource(
            UploadService uploads,
            PartialUploads partialUploads,
            BodyReceiver receiver,
            UploadSlots slots,
            UploadMetrics metrics,
            SpaceAccess access,
            CurrentCaller caller) {
        this.uploads = uploads;
        this.partialUploads = partialUploads;
        this.receiver = receiver;
        this.slots = slots;
        this.metrics = metrics;
        this.access = access;
        this.caller = caller;
    }

    @POST
    @Consumes(MediaType.WILDCARD)
    @Operation(
            operationId = "upload",
            summary = "Uploads a picture or a document",
            description =
                    "The body is the file itself, at most 10 MB. Its type is found by its content: JPEG, PNG, WebP,"
                            + " PDF, Word, Excel, PowerPoint or OpenDocument without macros, or text. Pictures are encoded"
                            + " anew, without what cameras add, such as the place. The same file in the same space has the"
                            + " same key. Files that no text, person or space uses are removed after a day.\n\n"
                            + "To be able to continue after a lost connection, send Upload-Complete: ?0 with the"
                            + " Upload-Length of the whole file and its first part, or no part. Location is where the next"
                            + " parts go, as in the IETF draft \"Resumable Uploads for HTTP\".")
    @RequestBody(
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_OCTET_STREAM,
                            schema = @Schema(type = SchemaType.STRING, format = "binary")))
    @APIResponse(
            responseCode = "200",
            description = "The same file was there already",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = FileView.class)))
    @APIResponse(
            responseCode = "201",
            description = "It is stored. After a first part, the answer has no body",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = FileView.class)))
    @Problems({"forbidden", "upload-quota-reached", "not-found", "request-timeout", "space-closed"})
    @Problems({"file-removed", "file-unsupported", "file-disguised", "file-damaged"})
    @Problems({"picture-too-large", "file-with-scripts", "file-with-macros", "file-encrypted"})
    @Problems({"document-too-large", "file-infected", "uploads-busy", "storage-unavailable"})
    @Problems({"virus-check-unavailable", "membership-unknown", "storage-full"})
    public Response upload(
            @Parameter(description = "Without it, the file is a picture for the own profile")
                    @QueryParam("spaceId")
                    @Nullable UUID spaceId,
            @Parameter(description = "The name of the file, at most 200 characters")
                    @QueryParam("name")
                    @Nullable String name,
            @HeaderParam(UploadHeaders.COMPLETE) @Nullable String complete,
            @HeaderParam(UploadHeaders.LENGTH) @Nullable Long length,
            @Parameter(hidden = true) @HeaderParam(HttpHeaders.CONTENT_LENGTH)
                    @Nullable Long contentLength,
            InputStream body) {
        UUID userId = caller.require().userId();
        String cleaned = FileName.clean(name);
        boolean isResumable = UploadHeaders.NO.equals(complete);
        long declaredBytes = size(isResumable ? length : contentLength);
        Optional<Problem> refusal =
                FileName.refusal(cleaned)
                        .or(() -> tooLarge(declaredBytes))
                        .or(() -> refusal(userId, spaceId));
        if (refusal.isPresent()) {
            receiver.skip(body);
            return ProblemResponses.of(refusal.get());
        }
        return slots.run(() ->
                isResumable
                        ? begin(userId, spaceId, cleaned, declaredBytes, body)
                        : receive(userId, spaceId, cleaned, body));
    }

    private static Optional<Problem> tooLarge(long length) {
        return length > BodyReceiver.MAX_FILE_BYTES
                ? Optional.of(UploadProblems.tooLarge())
                : Optional.empty();
    }

    private Optional<Problem> refusal(UUID userId, @Nullable UUID spaceId) {
        return spaceId == null ? Optional.empty() : access.checkUpload(userId, spaceId);
    }

    private static long size(@Nullable Long length) {
        return length == null ? 0 : length;
    }

    private Response receive(UUID userId, @Nullable UUID spaceId, String name, InputStream body) {
        try (TemporaryFile file = new TemporaryFile()) {
            long length = receiver.receive(body, file.path(), BodyReceiver.MAX_FILE_BYTES + 1);
            if (length > BodyReceiver.MAX_FILE_BYTES) {
                receiver.closeAfterAnswer();
                return ProblemResponses.of(UploadProblems.tooLarge());
            }
            ReceivedFile received = new ReceivedFile(userId, spaceId, name, file.path(), length);
            return answer(metrics.measure(() -> uploads.accept(received)));
        }
    }

    private Response begin(
            UUID userId, @Nullable UUID spaceId, String name, long length, InputStream body) {
        if (length < 1) {
            receiver.skip(body);
            return ProblemResponses.of(
                    PlatformProblem.malformed(
                            UploadHeaders.LENGTH,
                            "required",
                            "An upload in parts begins with the length of the whole file."));
        }
        PartialUpload upload = partialUploads.begin(userId, spaceId, name, length);
        return switch (partialUploads.append(upload, 0, body)) {
            case PartOutcome.Continued(long offset) ->
                    Created.at("/api/v1/uploads/" + upload.id())
                            .header(UploadHeaders.COMPLETE, UploadHeaders.NO)
                            .header(UploadHeaders.OFFSET, offset)
                            .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                            .build();
            case PartOutcome.Mismatch(long offset) ->
                    throw new IllegalStateException("A new upload has " + offset + " bytes");
            case PartOutcome.TooLong(long declaredLength) -> {
                receiver.skip(body);
                yield tooLong(declaredLength);
            }
        };
    }

    /** The response to a part that exceeds the declared length of its file. */
    static Response tooLong(long length) {
        return ProblemResponses.of(
                PlatformProblem.malformed(
                        UploadHeaders.LENGTH,
                        "length",
                        "The file was said to have %d bytes, and more have arrived."
                                .formatted(length)));
    }

    /** The response to the request that has completed a file. */
    static Response answer(UploadOutcome outcome) {
        return switch (outcome) {
            case UploadOutcome.Stored(var file) ->
                    Created.at("/api/v1/uploads/" + file.id())
                            .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                            .entity(FileView.of(file))
                            .type(MediaType.APPLICATION_JSON)
                            .build();
            case UploadOutcome.Present(var file) -> MediaFileResponse.of(file);
            case UploadOutcome.Refused(Problem problem) -> ProblemResponses.of(problem);
        };
    }
}
