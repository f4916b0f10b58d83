package com.rechain.dao.media.pdf;

import com.rechain.dao.platform.file.FileKey;
import java.util.Optional;

/** A size on paper, in millimetres. */
record PrintSize(double width, double height) {
    static final PrintSize FIGURE = new PrintSize(140, 110);
    static final PrintSize PORTRAIT = new PrintSize(22, 25);

    private static final double MILLIMETRES_PER_PIXEL = 25.4 / 96;

    /** Scales an uploaded picture to fit, never enlarging. Empty if not a picture's key. */
    Optional<PrintSize> fit(String key) {
        return FileKey.parse(key)
                .map(FileKey::picture)
                .map(shape -> {
                    double scale =
                            Math.min(
                                    MILLIMETRES_PER_PIXEL,
                                    Math.min(width / shape.width(), height / shape.height()));
                    return new PrintSize(scale * shape.width(), scale * shape.height());
                });
    }
}
