package com.rechain.dao.media.processing.picture;

import java.util.List;

/** The widths in which pictures are stored and can be asked for. */
public final class PictureWidth {
    /** All widths, from the smallest. */
    public static final List<Integer> ALL = List.of(400, 800, 1600);

    private PictureWidth() {}

    /**
     * The widths in which a picture is stored. The last one is at least as wide as the picture: it
     * holds the picture in its own size. So a picture of 1,000 px has 400, 800 and 1600, and one of
     * 300 px only 400.
     */
    public static List<Integer> of(int pictureWidth) {
        return ALL.stream().filter(width -> width <= stored(width, pictureWidth)).toList();
    }

    /**
     * The width to read from the store.
     *
     * @param asked one of {@link #ALL}
     * @param pictureWidth the width in the key of the picture
     */
    public static int stored(int asked, int pictureWidth) {
        for (int width : ALL) {
            if (width >= asked || width >= pictureWidth) {
                return width;
            }
        }
        return ALL.getLast();
    }
}
