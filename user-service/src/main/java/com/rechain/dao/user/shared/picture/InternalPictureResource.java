package com.rechain.dao.user.shared.picture;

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

/** Reports to media-service which files people and spaces use as pictures. */
@Path("/internal/file-references")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalPictureResource {
    private final UsedPictures pictures;

    InternalPictureResource(UsedPictures pictures) {
        this.pictures = pictures;
    }

    @POST
    public FileUseView used(@NotNull @Valid FileUseRequest request) {
        return pictures.filterUsed(request);
    }
}
