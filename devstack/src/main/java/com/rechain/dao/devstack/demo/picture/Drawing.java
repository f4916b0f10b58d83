package com.rechain.dao.devstack.demo.picture;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import javax.imageio.ImageIO;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** A picture that the demo uploads. {@code demo.json} refers to it by its file name. */
public enum Drawing {
    /** A boat under sail. */
    HARBOUR_LOGO(512, 512, HarbourViews::logo),
    /** The moon over the tide. */
    TIDE_LOGO(512, 512, HarbourViews::tide),
    /** The harbour in the evening. */
    HARBOUR_COVER(1_600, 500, HarbourViews::cover),
    /** The harbour from above, with four numbered places. */
    HARBOUR_MAP(1_600, 1_000, HarbourMap::draw);

    private final int width;
    private final int height;
    private final Consumer<Graphics2D> painter;

    Drawing(int width, int height, Consumer<Graphics2D> painter) {
        this.width = width;
        this.height = height;
        this.painter = painter;
    }

    /** Finds a drawing by a name such as {@code harbour-map.png}. */
    public static Optional<Drawing> named(String fileName) {
        return Arrays.stream(values())
                .filter(drawing -> drawing.fileName().equals(fileName))
                .findFirst();
    }

    public String fileName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-') + ".png";
    }

    public byte[] png() {
        return png(width, height, painter);
    }

    /** A small PNG of one colour. Different colours give different files. */
    public static byte[] swatch(int rgb) {
        return png(
                320,
                200,
                canvas -> {
                    canvas.setColor(new Color(rgb));
                    canvas.fillRect(0, 0, 320, 200);
                });
    }

    private static byte[] png(int width, int height, Consumer<Graphics2D> painter) {
        BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        Graphics2D canvas = image.createGraphics();
        canvas.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        painter.accept(canvas);
        canvas.dispose();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (MemoryCacheImageOutputStream out = new MemoryCacheImageOutputStream(bytes)) {
            ImageIO.write(image, "png", out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
