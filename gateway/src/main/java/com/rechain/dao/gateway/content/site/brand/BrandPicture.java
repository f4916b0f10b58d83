package com.rechain.dao.gateway.content.site.brand;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import javax.imageio.ImageIO;

/** A picture of an operator: a logo or an icon. */
interface BrandPicture {
    /** The width, if the height is 1. */
    double ratio();

    /** The ending of the file for browsers: {@code svg} or {@code png}. */
    String ending();

    /** The file for browsers. */
    byte[] content();

    /** Draws the whole picture into {@code area}, which has its ratio. */
    void draw(Graphics2D target, Rectangle2D area);

    /** Reads a file whose name ends with {@code svg} or {@code png}. */
    static BrandPicture read(String name, byte[] file) {
        return name.endsWith(".svg") ? SvgPicture.read(name, file) : PngPicture.read(name, file);
    }

    /**
     * An icon for the home screens of phones, as PNG. Those cut the corners and show no transparent
     * areas, so that the ground is white.
     *
     * @param size width and height
     * @param part how much of the width or the height the picture takes
     */
    default byte[] icon(int size, double part) {
        BufferedImage icon = new BufferedImage(size, size, BufferedImage.TYPE_INT_RGB);
        Graphics2D target = icon.createGraphics();
        target.setColor(Color.WHITE);
        target.fillRect(0, 0, size, size);
        target.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        double width = size * part * Math.min(1, ratio());
        double height = width / ratio();
        draw(
                target,
                new Rectangle2D.Double((size - width) / 2, (size - height) / 2, width, height));
        target.dispose();
        return png(icon);
    }

    /** The file of {@code image}. */
    static byte[] png(BufferedImage image) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, "png", file);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to write a picture as PNG", e);
        }
        return file.toByteArray();
    }
}
