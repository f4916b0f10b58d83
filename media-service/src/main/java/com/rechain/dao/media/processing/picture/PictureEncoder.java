package com.rechain.dao.media.processing.picture;

import java.nio.file.Path;

/** Encodes an uploaded picture in all sizes and formats that are served. */
public interface PictureEncoder {
    /**
     * Re-encodes a received file: upright, in sRGB, without metadata. Blocks until it is done.
     *
     * @param received a complete file that {@link FileCheck} accepted as a picture
     */
    PictureOutcome encode(Path received);
}
