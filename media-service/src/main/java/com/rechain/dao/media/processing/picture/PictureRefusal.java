package com.rechain.dao.media.processing.picture;

/** Why a received picture was not encoded. */
public enum PictureRefusal implements PictureOutcome {
    /** It has more pixels than {@link FileCheck#MAX_PIXELS}. */
    TOO_MANY_PIXELS,
    /** It is incomplete, or its content is not what its header says. */
    DAMAGED,
    /** It is none of the pictures that are accepted, or a rare kind of them. */
    NOT_SUPPORTED,
    /** It took longer than the limit. */
    TOO_SLOW,
    /** All decoders were busy for too long. The same picture may be sent again later. */
    BUSY
}
