package com.rechain.dao.media.processing.picture.worker.imageio;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.format.structure.ColourProfile;
import java.awt.color.CMMException;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.image.ColorConvertOp;
import java.awt.image.DataBuffer;
import java.awt.image.DataBufferByte;
import java.awt.image.Raster;
import java.awt.image.WritableRaster;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Converts pictures with a colour profile to sRGB. ImageIO itself does so for some JPEGs only.
 * Broken profiles are ignored.
 */
final class IccConversion {
    /** The colour space types by their number of components. */
    private static final Map<Integer, Integer> TYPES =
            Map.of(1, ColorSpace.TYPE_GRAY, 3, ColorSpace.TYPE_RGB, 4, ColorSpace.TYPE_CMYK);

    private IccConversion() {}

    /** The colour space of the picture's profile; empty if it has no usable one. */
    static Optional<ColorSpace> of(FileType type, byte[] received) {
        ByteBuffer file = ByteBuffer.wrap(received);
        return switch (type) {
            case PNG -> ColourProfile.ofPng(file).flatMap(IccConversion::space);
            case WEBP -> ColourProfile.ofWebp(file).flatMap(IccConversion::space);
            case JPEG -> ColourProfile.ofJpeg(file).flatMap(IccConversion::space);
            default -> Optional.empty();
        };
    }

    /**
     * A JPEG with its profile hidden from ImageIO; other files unchanged. ImageIO would convert all
     * pixels before shrinking, and fail if the profile does not match the picture's colour model.
     */
    static byte[] withProfileHidden(FileType type, byte[] received) {
        if (type != FileType.JPEG) {
            return received;
        }
        byte[] file = received.clone();
        ColourProfile.hideInJpeg(ByteBuffer.wrap(file));
        return file;
    }

    private static Optional<ColorSpace> space(byte[] profile) {
        try {
            return Optional.of(new ICC_ColorSpace(ICC_Profile.getInstance(profile)));
        } catch (IllegalArgumentException | CMMException e) {
            return Optional.empty();
        }
    }

    /** Converts a picture. Empty if the profile is broken or for another colour model. */
    static Optional<PixelBuffer> toSrgb(PixelBuffer samples, boolean hasAlpha, ColorSpace from) {
        boolean isGrey = samples.bands() < 3;
        PixelBuffer picture = isGrey && from.getNumComponents() == 3 ? samples.inRgb() : samples;
        int colours = picture.bands() - (hasAlpha ? 1 : 0);
        if (!Objects.equals(from.getType(), TYPES.get(colours))) {
            return Optional.empty();
        }
        WritableRaster opaque = raster(picture, colours);
        copy(picture.values(), picture.bands(), bytes(opaque), colours, colours);
        WritableRaster converted = raster(picture, 3);
        try {
            ColorSpace srgb = ColorSpace.getInstance(ColorSpace.CS_sRGB);
            new ColorConvertOp(from, srgb, null).filter(opaque, converted);
        } catch (CMMException | IllegalArgumentException e) {
            return Optional.empty();
        }
        if (!hasAlpha) {
            return Optional.of(
                    new PixelBuffer(picture.width(), picture.height(), 3, bytes(converted)));
        }
        byte[] values = picture.inRgb().values().clone();
        copy(bytes(converted), 3, values, 4, 3);
        return Optional.of(new PixelBuffer(picture.width(), picture.height(), 4, values));
    }

    /** Copies the first {@code count} samples of each pixel. */
    private static void copy(byte[] from, int fromBands, byte[] to, int toBands, int count) {
        for (int source = 0, target = 0; source < from.length; source += fromBands) {
            System.arraycopy(from, source, to, target, count);
            target += toBands;
        }
    }

    private static WritableRaster raster(PixelBuffer picture, int bands) {
        return Raster.createInterleavedRaster(
                DataBuffer.TYPE_BYTE, picture.width(), picture.height(), bands, null);
    }

    private static byte[] bytes(Raster raster) {
        return ((DataBufferByte) raster.getDataBuffer()).getData();
    }
}
