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

/** An operator's logo or icon. */
interface BrandPicture {
    /** The aspect ratio: width divided by height. */
    double ratio();

    /** The extension of the file that is served: {@code svg} or {@code png}. */
    String extension();

    byte[] content();

    /** Draws the whole picture into {@code area}, which has the same aspect ratio. */
    void draw(Graphics2D target, Rectangle2D area);

    /** Reads a file whose name ends with {@code svg} or {@code png}. */
    static BrandPicture read(String name, byte[] file) {
        return name.endsWith(".svg") ? SvgPicture.read(name, file) : PngPicture.read(name, file);
    }

    /**
     * A PNG icon for phones' home screens. The background is white, because phones crop the corners
     * and do not show transparency.
     *
     * @param size width and height
     * @param fillFraction the fraction of the width or height that the picture fills
     */
    default byte[] icon(int size, double fillFraction) {
        BufferedImage icon = new BufferedImage(size, size, BufferedImage.TYPE_INT_RGB);
        Graphics2D target = icon.createGraphics();
        target.setColor(Color.WHITE);
        target.fillRect(0, 0, size, size);
        target.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        double width = size * fillFraction * Math.min(1, ratio());
        double height = width / ratio();
        draw(
                target,
                new Rectangle2D.Double((size - width) / 2, (size - height) / 2, width, height));
        target.dispose();
        return png(icon);
    }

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
