package com.rechain.dao.media.pdf;

import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.FileResponse;
import com.rechain.dao.platform.openapi.Problems;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP route that typesets documents. */
@Path("/api/v1/pdfs")
@Tag(name = "files")
@Authenticated
@RunOnVirtualThread
public class PdfResource {
    private static final String PDF = "application/pdf";
    private static final String DOCX =
            "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    private final DocumentGenerator pdfs;
    private final CurrentCaller caller;

    PdfResource(DocumentGenerator pdfs, CurrentCaller caller) {
        this.pdfs = pdfs;
        this.caller = caller;
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "typesetPdf",
            summary = "Typesets a document as a tagged PDF, or as a DOCX file",
            description =
                    "The web app makes minutes with it. Nothing is stored. At most 8,000 blocks and cells, 300,000 characters, 100 QR codes, and 500 pictures of 16 MB in all.")
    @FileResponse(
            description = "The file",
            mediaTypes = {PDF, DOCX})
    @Problems({"payload-too-large", "unavailable", "membership-unknown"})
    public Response typeset(@NotNull @Valid PdfRequest request) throws InterruptedException {
        return Response.ok(
                        pdfs.typeset(request, caller.require().userId()),
                        request.isDocx() ? DOCX : PDF)
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        "attachment; filename=\"document.%s\""
                                .formatted(request.isDocx() ? "docx" : "pdf"))
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                .build();
    }
}
