package com.rechain.dao.media.processing.picture.worker.encoder;

import com.rechain.dao.media.processing.picture.PictureRefusal;

/** The picture can't be encoded. */
public final class PictureRefusedException extends RuntimeException {
    private final PictureRefusal refusal;

    public PictureRefusedException(PictureRefusal refusal, String message) {
        super(message);
        this.refusal = refusal;
    }

    public PictureRefusal refusal() {
        return refusal;
    }
}
