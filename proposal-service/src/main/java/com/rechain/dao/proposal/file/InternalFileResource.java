package com.rechain.dao.proposal.file;

import com.rechain.dao.platform.domain.fileuse.FileUseRequest;
import com.rechain.dao.platform.domain.fileuse.FileUseView;
import com.rechain.dao.platform.http.internal.InternalOnly;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

/** The route by which media-service checks which files are still referred to. */
@Path("/internal/file-references")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalFileResource {
    private final ReferencedFiles files;

    InternalFileResource(ReferencedFiles files) {
        this.files = files;
    }

    @POST
    public FileUseView used(@NotNull @Valid FileUseRequest request) {
        return files.filterInUse(request);
    }
}
