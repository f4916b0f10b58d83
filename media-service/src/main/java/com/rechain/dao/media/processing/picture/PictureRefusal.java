package com.rechain.dao.media.processing.picture;

/** Why a received picture was not encoded. */
public enum PictureRefusal implements PictureOutcome {
    /** The picture has more pixels than {@link FileCheck#MAX_PIXELS}. */
    TOO_MANY_PIXELS,
    /** The picture is incomplete, or its content contradicts its header. */
    DAMAGED,
    /** The picture's format, or its variant of the format, is not supported. */
    NOT_SUPPORTED,
    /** Encoding exceeded the time limit. */
    TOO_SLOW,
    /** All decoders were busy for too long. The same picture may be sent again later. */
    BUSY
}
