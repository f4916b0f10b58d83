package com.rechain.dao.media.upload;

import com.rechain.dao.media.storage.file.FileCatalogue;
import com.rechain.dao.media.storage.file.FileState;
import com.rechain.dao.media.storage.file.FileView;
import com.rechain.dao.media.storage.space.SpaceAccess;
import com.rechain.dao.media.upload.body.BodyReceiver;
import com.rechain.dao.media.upload.body.UploadSlots;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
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
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes that continue a resumable upload, only for the user who began it. */
@Path("/api/v1/uploads/{id}")
@Tag(name = "uploads")
@Authenticated
@RunOnVirtualThread
@Problems("not-found")
public class PartResource {
    private final PartialUploads partialUploads;
    private final FileCatalogue files;
    private final BodyReceiver receiver;
    private final UploadSlots slots;
    private final UploadMetrics metrics;
    private final SpaceAccess access;
    private final CurrentCaller caller;

    PartResource(
            PartialUploads partialUploads,
            FileCatalogue files,
            BodyReceiver receiver,
            UploadSlots slots,
            UploadMetrics metrics,
            SpaceAccess access,
            CurrentCaller caller) {
        this.partialUploads = partialUploads;
        this.files = files;
        this.receiver = receiver;
        this.slots = slots;
        this.metrics = metrics;
        this.access = access;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "getUpload",
            summary = "Shows the file that an upload has become",
            description = "For clients that have not received the answer to the last part.")
    @APIResponseSchema(value = FileView.class, responseDescription = "The file")
    @Problems("state-conflict: parts are missing")
    public Response file(@PathParam("id") UUID id) {
        UUID userId = caller.require().userId();
        Optional<PartialUpload> upload = partialUploads.find(id, userId);
        if (upload.isPresent() && upload.get().hash() == null) {
            return withOffset(
                    Response.fromResponse(
                            ProblemResponses.of(
                                    PlatformProblem.STATE_CONFLICT.with(
                                            "Send the rest of the file with PATCH."))),
                    partialUploads.offset(upload.get()),
                    false);
        }
        return upload.map(PartialUpload::hash)
                .flatMap(files::find)
                .or(() -> files.find(id).filter(file -> userId.equals(file.uploaderId())))
                .filter(file -> file.state() == FileState.AVAILABLE)
                .map(MediaFileResponse::of)
                .orElseGet(PartResource::uploadNotFound);
    }

    @HEAD
    @Operation(
            operationId = "getUploadOffset",
            summary = "Tells how much of an upload is stored",
            description = "Upload-Offset is where the next part begins.")
    @APIResponse(responseCode = "204", description = "The headers tell how far it is")
    public Response offset(@PathParam("id") UUID id) {
        return partialUploads
                .find(id, caller.require().userId())
                .map(upload ->
                        withOffset(
                                Response.noContent()
                                        .header(UploadHeaders.LENGTH, upload.length())
                                        .header(
                                                HttpHeaders.CACHE_CONTROL,
                                                CacheControlValues.NO_STORE),
                                partialUploads.offset(upload),
                                upload.hash() != null))
                .orElseGet(PartResource::uploadNotFound);
    }

    @PATCH
    @Consumes(UploadHeaders.PART)
    @Operation(
            operationId = "continueUpload",
            summary = "Sends the next part of a file",
            description =
                    "Upload-Offset says where it begins. With Upload-Complete: ?1 it is the last one, and the answer is that"
                            + " to an upload in one piece. The last part can be empty, to repeat a request whose answer"
                            + " was lost.")
    @RequestBody(
            content =
                    @Content(
                            mediaType = UploadHeaders.PART,
                            schema = @Schema(type = SchemaType.STRING, format = "binary")))
    @APIResponseSchema(
            value = FileView.class,
            responseDescription = "The same file was there already")
    @APIResponse(
            responseCode = "201",
            description = "The file is complete and stored",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = FileView.class)))
    @APIResponse(responseCode = "204", description = "The part is stored; more can follow")
    @Problems({"forbidden", "upload-quota-reached", "request-timeout"})
    @Problems("state-conflict: the part does not begin where the stored ones end")
    @Problems({"space-closed", "file-removed", "unsupported-media-type", "file-unsupported"})
    @Problems({"file-disguised", "file-damaged", "picture-too-large", "file-with-scripts"})
    @Problems({"file-with-macros", "file-encrypted", "document-too-large", "file-infected"})
    @Problems({"uploads-busy", "storage-unavailable", "virus-check-unavailable"})
    @Problems({"membership-unknown", "storage-full"})
    public Response append(
            @PathParam("id") UUID id,
            @HeaderParam(UploadHeaders.OFFSET) @Nullable Long offset,
            @HeaderParam(UploadHeaders.COMPLETE) @Nullable String complete,
            InputStream body) {
        Optional<PartialUpload> found = partialUploads.find(id, caller.require().userId());
        if (found.isEmpty() || found.get().hash() != null) {
            receiver.skip(body);
            return found.isEmpty() ? uploadNotFound() : file(id);
        }
        PartialUpload upload = found.get();
        return slots.run(() -> {
            PartOutcome outcome =
                    offset == null
                            ? new PartOutcome.Mismatch(partialUploads.offset(upload))
                            : partialUploads.append(upload, offset, body);
            return switch (outcome) {
                case PartOutcome.Continued(long end) ->
                        UploadHeaders.YES.equals(complete)
                                ? complete(upload, end)
                                : withOffset(Response.noContent(), end, false);
                case PartOutcome.Mismatch(long end) -> {
                    receiver.skip(body);
                    yield mismatch(end);
                }
                case PartOutcome.TooLong(long length) -> {
                    receiver.skip(body);
                    yield UploadResource.tooLong(length);
                }
            };
        });
    }

    private Response complete(PartialUpload upload, long end) {
        if (end < upload.length()) {
            return mismatch(end);
        }
        UUID spaceId = upload.spaceId();
        Optional<Problem> refusal =
                spaceId == null
                        ? Optional.empty()
                        : access.checkUpload(upload.accountId(), spaceId);
        return refusal.map(ProblemResponses::of)
                .orElseGet(() ->
                        UploadResource.answer(
                                metrics.measure(() -> partialUploads.complete(upload))));
    }

    private static Response mismatch(long offset) {
        return withOffset(
                Response.fromResponse(
                        ProblemResponses.of(
                                PlatformProblem.STATE_CONFLICT.with(
                                        "%d bytes are stored. Send Upload-Offset: %d, and the bytes from there on."
                                                .formatted(offset, offset)))),
                offset,
                false);
    }

    private static Response withOffset(
            Response.ResponseBuilder response, long offset, boolean complete) {
        return response.header(UploadHeaders.OFFSET, offset)
                .header(UploadHeaders.COMPLETE, complete ? UploadHeaders.YES : UploadHeaders.NO)
                .build();
    }

    private static Response uploadNotFound() {
        return ProblemResponses.of(
                PlatformProblem.NOT_FOUND.with(
                        "There is no such upload, or it can no longer be continued. Begin a new one."));
    }
}
