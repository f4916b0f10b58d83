package com.rechain.dao.media.upload;

import com.rechain.dao.media.storage.file.FileView;
import com.rechain.dao.media.storage.file.MediaFile;
import com.rechain.dao.platform.http.CacheControlValues;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** Builds the JSON response that describes a stored file. */
final class MediaFileResponse {
    private MediaFileResponse() {}

    static Response of(MediaFile file) {
        return Response.ok(FileView.of(file), MediaType.APPLICATION_JSON_TYPE)
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                .build();
    }
}
