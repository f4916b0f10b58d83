package com.rechain.dao.media.delivery.serving;

import com.rechain.dao.media.delivery.address.DownloadUrlSigner;
import com.rechain.dao.media.storage.file.ReadableFile;
import com.rechain.dao.media.storage.file.ReadableFiles;
import com.rechain.dao.platform.openapi.Problems;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP route that downloads documents, and any file of a private space. */
@Path("/files/{name}")
@Tag(name = "uploads")
@RunOnVirtualThread
public class FileResource {
    private final ReadableFiles files;
    private final FileResponses served;
    private final DownloadUrlSigner signed;

    FileResource(ReadableFiles files, FileResponses served, DownloadUrlSigner signed) {
        this.files = files;
        this.served = served;
        this.signed = signed;
    }

    @GET
    @Operation(
            operationId = "file",
            summary = "Downloads a document, or reads a picture of a private space",
            description =
                    "Files of private spaces need the query that POST /api/v1/uploads/addresses tells their members. Names of"
                            + " pictures are those of /images.")
    @APIResponse(
            responseCode = "200",
            description = "The file. A document has the content type of its upload",
            content = {
                @Content(
                        mediaType = "application/pdf",
                        schema = @Schema(type = SchemaType.STRING, format = "binary")),
                @Content(
                        mediaType =
                                "application/vnd.openxmlformats-officedocument.wordprocessingml.document"),
                @Content(
                        mediaType =
                                "application/vnd.openxmlformats-officedocument.wordprocessingml.template"),
                @Content(
                        mediaType =
                                "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
                @Content(
                        mediaType =
                                "application/vnd.openxmlformats-officedocument.spreadsheetml.template"),
                @Content(
                        mediaType =
                                "application/vnd.openxmlformats-officedocument.presentationml.presentation"),
                @Content(
                        mediaType =
                                "application/vnd.openxmlformats-officedocument.presentationml.slideshow"),
                @Content(
                        mediaType =
                                "application/vnd.openxmlformats-officedocument.presentationml.template"),
                @Content(mediaType = "application/msword"),
                @Content(mediaType = "application/vnd.ms-excel"),
                @Content(mediaType = "application/vnd.ms-powerpoint"),
                @Content(mediaType = "application/vnd.oasis.opendocument.text"),
                @Content(mediaType = "application/vnd.oasis.opendocument.text-template"),
                @Content(mediaType = "application/vnd.oasis.opendocument.spreadsheet"),
                @Content(mediaType = "application/vnd.oasis.opendocument.spreadsheet-template"),
                @Content(mediaType = "application/vnd.oasis.opendocument.presentation"),
                @Content(mediaType = "application/vnd.oasis.opendocument.presentation-template"),
                @Content(mediaType = "application/vnd.oasis.opendocument.graphics"),
                @Content(mediaType = "text/plain"),
                @Content(mediaType = "text/csv"),
                @Content(mediaType = "text/tab-separated-values"),
                @Content(mediaType = "text/markdown"),
                @Content(
                        mediaType = "image/webp",
                        schema = @Schema(type = SchemaType.STRING, format = "binary")),
                @Content(
                        mediaType = "image/jpeg",
                        schema = @Schema(type = SchemaType.STRING, format = "binary"))
            })
    @APIResponse(responseCode = "304", description = "It is the one that If-None-Match names")
    @Problems("not-found")
    public Response file(
            @PathParam("name") String name,
            @QueryParam("until") @Nullable String until,
            @QueryParam("signature") @Nullable String signature,
            @Context HttpServerRequest request) {
        Optional<RequestedFile> parsed = RequestedFile.parse(name);
        if (parsed.isEmpty()) {
            return NoSuchFile.response();
        }
        RequestedFile requested = parsed.get();
        Optional<String> signedCacheControl =
                signed.remainingLifetime(requested.key(), until, signature)
                        .map(left -> "private, max-age=" + left.toSeconds());
        return files.find(requested.key())
                .flatMap(file ->
                        signedCacheControl
                                .or(() -> publicCacheControl(file))
                                .map(caching -> served.of(requested, file, caching, request)))
                .orElseGet(NoSuchFile::response);
    }

    /** Only public documents need no signature here; public pictures use {@code /images}. */
    private static Optional<String> publicCacheControl(ReadableFile file) {
        return file.isPublic() && file.key().picture() == null
                ? Optional.of(ImageResource.CACHING)
                : Optional.empty();
    }
}
