package com.rechain.dao.media.processing.picture.worker.encoder;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.picture.EncodedPicture;

/** Decodes an uploaded picture and encodes its variants, in the worker process. */
public interface VariantEncoder {
    /** The library that decodes and encodes, with its version. */
    String name();

    /** Encodes a picture. Throws {@link PictureRefusedException} if it can't be done. */
    EncodedPicture encode(FileType type, byte[] received);
}
