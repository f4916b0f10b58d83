package com.rechain.dao.media.processing.picture.worker.imageio;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.picture.PictureRefusal;
import com.rechain.dao.media.processing.picture.worker.encoder.PictureRefusedException;
import com.rechain.dao.media.processing.picture.worker.encoder.PictureSize;
import java.awt.Rectangle;
import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.ColorModel;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;

/** Decodes a received picture with ImageIO, shrinks it and converts it to sRGB. */
final class ImageIoDecoder {
    /** Larger pictures are subsampled or read in strips, to save memory. */
    private static final double MAX_PIXELS = 16_000_000;

    /** The text of the warning about a truncated file. Other warnings are harmless. */
    private static final String INCOMPLETE = "Premature end of";

    private ImageIoDecoder() {}

    /**
     * Decodes a picture.
     *
     * @param target the size to shrink to, before the picture is turned upright
     */
    static PixelBuffer decode(FileType type, byte[] received, PictureSize target) {
        Optional<ColorSpace> profileSpace = IccConversion.of(type, received);
        byte[] file = IccConversion.withProfileHidden(type, received);
        ImageReader reader = ImageIO.getImageReadersByMIMEType(type.contentType()).next();
        try (ImageInputStream in = ImageIO.createImageInputStream(new ByteArrayInputStream(file))) {
            reader.setInput(in, false, true);
            reader.addIIOReadWarningListener((source, warning) -> {
                if (warning.contains(INCOMPLETE)) {
                    throw damaged(warning);
                }
            });
            return read(reader, type, target, profileSpace);
        } catch (IOException | RuntimeException e) {
            throw e instanceof PictureRefusedException refused ? refused : damaged(e.toString());
        } finally {
            reader.dispose();
        }
    }

    private static PixelBuffer read(
            ImageReader reader,
            FileType type,
            PictureSize target,
            Optional<ColorSpace> profileSpace)
            throws IOException {
        ImageReadParam param = reader.getDefaultReadParam();
        double excess = (double) reader.getWidth(0) * reader.getHeight(0) / MAX_PIXELS;
        int step = (int) Math.ceil(Math.sqrt(excess));
        if (reader.getWidth(0) / step >= target.width()) {
            param.setSourceSubsampling(step, step, 0, 0);
        } else if (type != FileType.WEBP) { // The WebP reader cannot read a region.
            return readStrips(reader, (int) Math.ceil(excess), target, profileSpace);
        }
        return shrink(reader.read(0, param), target, profileSpace);
    }

    /** For long pictures, such as screenshots, which subsampling would make too narrow. */
    private static PixelBuffer readStrips(
            ImageReader reader, int strips, PictureSize target, Optional<ColorSpace> profileSpace)
            throws IOException {
        ByteArrayOutputStream values = new ByteArrayOutputStream();
        int height = reader.getHeight(0);
        int bands = 0;
        for (int i = 0; i < strips; i++) {
            int top = height * i / strips;
            ImageReadParam param = reader.getDefaultReadParam();
            param.setSourceRegion(
                    new Rectangle(0, top, reader.getWidth(0), height * (i + 1) / strips - top));
            int rows = target.height() * (i + 1) / strips - target.height() * i / strips;
            PixelBuffer strip =
                    shrink(
                            reader.read(0, param),
                            new PictureSize(target.width(), rows),
                            profileSpace);
            values.write(strip.values());
            bands = strip.bands();
        }
        return new PixelBuffer(target.width(), target.height(), bands, values.toByteArray());
    }

    private static PixelBuffer shrink(
            BufferedImage read, PictureSize target, Optional<ColorSpace> profileSpace) {
        BufferedImage image =
                read.getColorModel() instanceof IndexColorModel palette
                        ? palette.convertToIntDiscrete(read.getRaster(), palette.hasAlpha())
                        : read;
        ColorModel model = image.getColorModel();
        PixelBuffer samples = PixelBuffer.shrink(image.getRaster(), target, model.hasAlpha());
        return profileSpace
                .flatMap(space -> IccConversion.toSrgb(samples, model.hasAlpha(), space))
                .orElseGet(() -> withoutProfile(samples, model));
    }

    private static PixelBuffer withoutProfile(PixelBuffer samples, ColorModel model) {
        return model.getColorSpace().getType() == ColorSpace.TYPE_CMYK
                ? CmykConversion.toRgb(samples)
                : samples.inRgb();
    }

    private static PictureRefusedException damaged(String message) {
        return new PictureRefusedException(PictureRefusal.DAMAGED, message);
    }
}
