package com.rechain.dao.media.delivery.serving;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.picture.EncodedPicture.Format;
import com.rechain.dao.media.storage.content.ContentStore;
import com.rechain.dao.media.storage.file.ReadableFile;
import com.rechain.dao.media.storage.store.FileStore.StoredFile;
import com.rechain.dao.platform.http.export.DownloadName;
import com.rechain.dao.platform.request.IfNoneMatch;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;
import jakarta.ws.rs.core.StreamingOutput;
import java.util.Optional;

/**
 * Builds the HTTP responses for files. Their headers forbid type sniffing and scripts, and
 * documents are always downloads.
 */
@ApplicationScoped
class FileResponses {
    private static final String POLICY = "default-src 'none'; sandbox";

    private final ContentStore contents;

    FileResponses(ContentStore contents) {
        this.contents = contents;
    }

    /** The response for a file that the caller may read. */
    Response of(
            RequestedFile requested,
            ReadableFile file,
            String cacheControl,
            HttpServerRequest request) {
        return file.key().picture() == null
                ? document(file, cacheControl, request)
                : picture(requested, file, cacheControl, request);
    }

    private Response picture(
            RequestedFile requested,
            ReadableFile file,
            String cacheControl,
            HttpServerRequest request) {
        Format format = requested.formatFor(request.getHeader(HttpHeaders.ACCEPT));
        String name = "%s-%d.%s".formatted(file.id(), requested.width(), format.suffix());
        ResponseBuilder response = response(name, cacheControl);
        if (requested.format() == null) {
            response.header(HttpHeaders.VARY, HttpHeaders.ACCEPT);
        }
        return matchesIfNoneMatch(request, name)
                ? response.status(Response.Status.NOT_MODIFIED).build()
                : send(
                        response.type(format.contentType()),
                        contents.picture(file.id(), requested.width(), format),
                        request);
    }

    private Response document(ReadableFile file, String cacheControl, HttpServerRequest request) {
        FileType type = FileType.ofName(file.name()).orElse(FileType.PDF);
        String name = file.id() + "." + type.extension();
        ResponseBuilder response = response(name, cacheControl);
        return matchesIfNoneMatch(request, name)
                ? response.status(Response.Status.NOT_MODIFIED).build()
                : send(
                        response.type(type.contentType())
                                .header(
                                        HttpHeaders.CONTENT_DISPOSITION,
                                        DownloadName.header(file.name())),
                        contents.document(file.id()),
                        request);
    }

    /** Starts a response. The name is its ETag, because a name's content never changes. */
    private static ResponseBuilder response(String name, String cacheControl) {
        return Response.ok()
                .header(HttpHeaders.CACHE_CONTROL, cacheControl)
                .header(HttpHeaders.ETAG, tag(name))
                .header("X-Content-Type-Options", "nosniff")
                .header("Content-Security-Policy", POLICY);
    }

    private static boolean matchesIfNoneMatch(HttpServerRequest request, String name) {
        return IfNoneMatch.matches(request.getHeader(HttpHeaders.IF_NONE_MATCH), tag(name));
    }

    private static String tag(String name) {
        return '"' + name + '"';
    }

    private static Response send(
            ResponseBuilder response, Optional<StoredFile> content, HttpServerRequest request) {
        if (content.isEmpty()) {
            return NoSuchFile.response();
        }
        StoredFile file = content.get();
        response.header(HttpHeaders.CONTENT_LENGTH, file.length());
        if (request.method().equals(HttpMethod.HEAD)) {
            file.close();
            return response.build();
        }
        StreamingOutput body =
                output -> {
                    try (file) {
                        file.content().transferTo(output);
                    }
                };
        return response.entity(body).build();
    }
}
