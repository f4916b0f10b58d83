package com.rechain.dao.media.upload;

/** The headers of the IETF draft "Resumable Uploads for HTTP". */
final class UploadHeaders {
    /** {@code ?1} if the request ends the upload, {@code ?0} if more parts follow. */
    static final String COMPLETE = "Upload-Complete";

    /** How many bytes are stored, or where a part begins. */
    static final String OFFSET = "Upload-Offset";

    /** The length of the whole file. */
    static final String LENGTH = "Upload-Length";

    static final String PART = "application/partial-upload";

    static final String YES = "?1";
    static final String NO = "?0";

    private UploadHeaders() {}
}
