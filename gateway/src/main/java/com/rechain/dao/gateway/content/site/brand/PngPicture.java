package com.rechain.dao.gateway.content.site.brand;

import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;

/** A logo or icon in PNG. It is scaled down to the largest size that browsers show. */
record PngPicture(BufferedImage image) implements BrandPicture {
    private static final long MAX_PIXELS = 16_000_000;

    /** The maximum height in pixels: four times the header's 36, for high-density screens. */
    private static final int MAX_HEIGHT = 144;

    static PngPicture read(String name, byte[] file) {
        ImageReader reader = ImageIO.getImageReadersByFormatName("png").next();
        try (ImageInputStream in = ImageIO.createImageInputStream(new ByteArrayInputStream(file))) {
            reader.setInput(in);
            if ((long) reader.getWidth(0) * reader.getHeight(0) > MAX_PIXELS) {
                throw new UnusableFileException(
                        name, "it has more than 16 million pixels. Save it smaller");
            }
            return new PngPicture(reader.read(0));
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new UnusableFileException(
                    name, "it is not a PNG picture, or is damaged (%s)".formatted(e.getMessage()));
        } finally {
            reader.dispose();
        }
    }

    @Override
    public double ratio() {
        return (double) image.getWidth() / image.getHeight();
    }

    @Override
    public String extension() {
        return "png";
    }

    @Override
    public byte[] content() {
        int height = Math.min(MAX_HEIGHT, image.getHeight());
        return BrandPicture.png(
                scaled(image, (int) Math.max(1, Math.round(height * ratio())), height));
    }

    @Override
    public void draw(Graphics2D target, Rectangle2D area) {
        int width = (int) Math.max(1, Math.round(area.getWidth()));
        int height = (int) Math.max(1, Math.round(area.getHeight()));
        target.drawImage(scaled(image, width, height), (int) area.getX(), (int) area.getY(), null);
    }

    /** Halves the picture as often as possible, because one large step would skip pixels. */
    private static BufferedImage scaled(BufferedImage from, int width, int height) {
        BufferedImage last = from;
        while (last.getWidth() >= 2 * width && last.getHeight() >= 2 * height) {
            last = drawn(last, last.getWidth() / 2, last.getHeight() / 2);
        }
        return drawn(last, width, height);
    }

    private static BufferedImage drawn(BufferedImage from, int width, int height) {
        BufferedImage to = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
        Graphics2D target = to.createGraphics();
        target.setRenderingHint(
                RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
        target.drawImage(from, 0, 0, width, height, null);
        target.dispose();
        return to;
    }
}
