package com.rechain.dao.platform.http.request;

import com.fasterxml.jackson.core.exc.StreamReadException;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import jakarta.ws.rs.ConstrainedTo;
import jakarta.ws.rs.RuntimeType;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.ReaderInterceptor;
import jakarta.ws.rs.ext.ReaderInterceptorContext;
import java.io.IOException;
import java.io.PushbackInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses compressed bodies with a clear message; the JSON reader would only complain about strange
 * characters. Bodies are not decompressed, because a small one could fill the memory.
 */
@Provider
@ConstrainedTo(RuntimeType.SERVER)
public class CompressedBodyGuard implements ReaderInterceptor {
    private static final int GZIP_MAGIC = 0x1F8B;
    // Chunks of an upload are exempt, because they can begin with any bytes.
    private static final MediaType PARTIAL_UPLOAD = new MediaType("application", "partial-upload");

    @Override
    public Object aroundReadFrom(ReaderInterceptorContext context) throws IOException {
        if (PARTIAL_UPLOAD.isCompatible(context.getMediaType())) {
            return context.proceed();
        }
        PushbackInputStream body = new PushbackInputStream(context.getInputStream(), 2);
        if (firstTwo(body) == GZIP_MAGIC) {
            throw compressed("gzip");
        }
        context.setInputStream(body);
        try {
            return context.proceed();
        } catch (WebApplicationException e) {
            String coding = context.getHeaders().getFirst(HttpHeaders.CONTENT_ENCODING);
            // Bodies in other codings cannot be recognised by their first bytes.
            if (e.getCause() instanceof StreamReadException && isOther(coding)) {
                throw compressed(coding);
            }
            throw e;
        }
    }

    private static boolean isOther(@Nullable String coding) {
        return coding != null && !coding.equalsIgnoreCase("identity") && !coding.contains("gzip");
    }

    private static int firstTwo(PushbackInputStream body) throws IOException {
        byte[] two = body.readNBytes(2);
        body.unread(two);
        return two.length < 2 ? 0 : (two[0] & 0xFF) << 8 | (two[1] & 0xFF);
    }

    private static ProblemException compressed(@Nullable String coding) {
        String message = "must be sent uncompressed, without Content-Encoding; this is " + coding;
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST
                        .with("The body " + message + ".")
                        .because("body", "uncompressed", message));
    }
}
