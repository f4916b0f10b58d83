package com.rechain.dao.media.pdf;

import com.rechain.dao.platform.file.FileKey;
import java.util.Optional;

/** A size on paper, in millimetres. */
record PictureBox(double width, double height) {
    static final PictureBox FIGURE = new PictureBox(140, 110);
    static final PictureBox PORTRAIT = new PictureBox(22, 25);

    private static final double MILLIMETRES_PER_PIXEL = 25.4 / 96;

    /** Scales an uploaded picture to fit, never enlarging. Empty if not a picture's key. */
    Optional<PictureBox> fit(String key) {
        return FileKey.parse(key)
                .map(FileKey::picture)
                .map(shape -> {
                    double scale =
                            Math.min(
                                    MILLIMETRES_PER_PIXEL,
                                    Math.min(width / shape.width(), height / shape.height()));
                    return new PictureBox(scale * shape.width(), scale * shape.height());
                });
    }
}
