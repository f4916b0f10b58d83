package com.rechain.dao.media.delivery.serving;

import com.rechain.dao.media.storage.file.ReadableFile;
import com.rechain.dao.media.storage.file.ReadableFiles;
import com.rechain.dao.platform.openapi.FileResponse;
import com.rechain.dao.platform.openapi.Problems;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP route for public pictures, which anyone with the URL may see. */
@Path("/images/{name}")
@Tag(name = "uploads")
@RunOnVirtualThread
public class ImageResource {
    /**
     * The content of a key never changes. Shared caches keep it for only a day, so that a removed
     * picture disappears.
     */
    static final String CACHING = "public, max-age=31536000, s-maxage=86400, immutable";

    private final ReadableFiles files;
    private final FileResponses served;

    ImageResource(ReadableFiles files, FileResponses served) {
        this.files = files;
        this.served = served;
    }

    @GET
    @Operation(
            operationId = "image",
            summary = "Reads a picture",
            description =
                    "Of a person, or of a space that is not private. The name is the key of the picture, then the width (-400,"
                            + " -800 or -1600) and the format (.webp or .jpeg), both optional. Without a width, it is the"
                            + " largest; without a format, Accept decides. Pictures are not made wider than they are.")
    @FileResponse(
            description = "The picture",
            mediaTypes = {"image/webp", "image/jpeg"})
    @APIResponse(responseCode = "304", description = "It is the one that If-None-Match names")
    @Problems("not-found")
    public Response image(
            @Parameter(example = "mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c-800.webp")
                    @PathParam("name")
                    String name,
            @Context HttpServerRequest request) {
        return RequestedFile.parse(name)
                .filter(requested -> requested.key().picture() != null)
                .flatMap(requested ->
                        files.find(requested.key())
                                .filter(ReadableFile::isPublic)
                                .map(file -> served.of(requested, file, CACHING, request)))
                .orElseGet(NoSuchFile::response);
    }
}
