package com.rechain.dao.platform.http.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.encoding.Digests;
import com.rechain.dao.platform.http.CacheControlValues;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.vertx.core.http.HttpServerResponse;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Sends tables as files while they are being written. The SHA-256 of a file follows it in the
 * trailer {@code Repr-Digest} (RFC 9530). Not every proxy forwards trailers, so callers can also
 * ask for the checksum alone.
 */
@ApplicationScoped
public class TableDownloads {
    private static final String DIGEST = "Repr-Digest";
    private static final int BUFFER = 32_768;

    private final CurrentVertxRequest current;
    private final Clock clock;

    TableDownloads(CurrentVertxRequest current, Clock clock) {
        this.current = current;
        this.clock = clock;
    }

    /** A response with a file that a browser saves. */
    public Response file(DownloadName name, TableFormat format, TableContent content) {
        HttpServerResponse response = current.getCurrent().response();
        StreamingOutput body =
                output -> {
                    MessageDigest digest = write(output, format, content);
                    response.putTrailer(
                            DIGEST,
                            "sha-256=:"
                                    + Base64.getEncoder().encodeToString(digest.digest())
                                    + ":");
                };
        return Response.ok(body)
                .type(format.mediaType())
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                .header(HttpHeaders.CONTENT_DISPOSITION, name.disposition(format.extension()))
                .header("Trailer", DIGEST)
                .build();
    }

    /**
     * A response with the SHA-256 of the file, as a line for {@code sha256sum --check}. Hashing a
     * large table takes longer than proxies wait, so the response begins at once and is padded with
     * spaces, which that program skips.
     */
    public Response checksum(String name, TableFormat format, TableContent content) {
        StreamingOutput body =
                output -> {
                    output.write("SHA256 (%s) = ".formatted(format.fileName(name)).getBytes(UTF_8));
                    output.flush();
                    MessageDigest digest = write(new KeepAliveSink(output, clock), format, content);
                    output.write(
                            (HexFormat.of().formatHex(digest.digest()) + "\n").getBytes(UTF_8));
                };
        return Response.ok(body)
                .type(MediaType.TEXT_PLAIN)
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                .build();
    }

    private static MessageDigest write(
            OutputStream output, TableFormat format, TableContent content) throws IOException {
        MessageDigest digest = Digests.sha256();
        OutputStream buffered =
                new BufferedOutputStream(new DigestOutputStream(output, digest), BUFFER);
        TableWriter table = format.open(buffered);
        // Flush now, so that the response is chunked. Only then can it have a trailer.
        buffered.flush();
        content.writeTo(table);
        table.finish();
        buffered.flush();
        return digest;
    }
}
