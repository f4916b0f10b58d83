package com.rechain.dao.media.processing.picture.worker.vips;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.format.structure.ColourProfile;
import com.rechain.dao.media.processing.picture.worker.encoder.PictureRefusedException;
import com.rechain.dao.media.processing.picture.worker.encoder.PictureSize;
import com.rechain.dao.media.processing.picture.worker.system.NativeLibrary;
import com.rechain.dao.media.processing.picture.worker.vips.VipsImage.ColourSpace;
import java.lang.foreign.MemorySegment;
import java.util.Optional;
import java.util.function.Function;

/** Decodes a received picture with libvips: upright, shrunk, and in sRGB. */
final class VipsDecoder {
    /** A JPEG is decoded at least this much larger than needed, for a sharp result. */
    private static final double OVERSAMPLING = 1.2;

    private static final String OPTIONS = "access=sequential,fail_on=error";

    private final NativeLibrary vips;

    VipsDecoder(NativeLibrary vips) {
        this.vips = vips;
    }

    /** The size after the picture was turned upright, from the header. */
    PictureSize size(MemorySegment file) {
        try (VipsImage header = VipsImage.open(vips, file, "")) {
            return PictureSize.whole(header.width(), header.height(), header.isOnItsSide());
        }
    }

    /**
     * Decodes the picture, without its metadata.
     *
     * @param whole the picture's full size
     * @param target the size to shrink to
     */
    VipsImage decode(MemorySegment file, FileType type, PictureSize whole, PictureSize target) {
        VipsImage picture = VipsImage.open(vips, file, options(type, whole, target));
        PictureSize unrotatedTarget = picture.isOnItsSide() ? target.turned() : target;
        picture = applyAndClose(picture, VipsDecoder::eightBits);
        picture = applyAndClose(picture, opened -> resize(opened, unrotatedTarget));
        picture = applyAndClose(picture, opened -> withPngGammaProfile(opened, file, type));
        picture = applyAndClose(picture, this::toSrgb);
        picture = inMemory(applyAndClose(picture, VipsImage::upright));
        picture.removeMetadata();
        return picture;
    }

    /** Shrinks a picture to a size, and computes its pixels. */
    static VipsImage resize(VipsImage picture, PictureSize target) {
        if (picture.width() == target.width() && picture.height() == target.height()) {
            return picture.inMemory();
        }
        if (!picture.hasAlpha()) {
            return inMemory(picture.resized(target));
        }
        VipsImage premultiplied =
                applyAndClose(picture.premultiplied(), opened -> opened.resized(target));
        return inMemory(applyAndClose(premultiplied, VipsImage::unpremultiplied));
    }

    private static String options(FileType type, PictureSize whole, PictureSize target) {
        if (type != FileType.JPEG) {
            return OPTIONS;
        }
        int shrink = 8;
        while (shrink > 1 && whole.width() / shrink < target.width() * OVERSAMPLING) {
            shrink /= 2;
        }
        return OPTIONS + ",shrink=" + shrink;
    }

    private static VipsImage eightBits(VipsImage picture) {
        return switch (picture.colourSpace()) {
            case GREY_16_BITS -> picture.inColourSpace(ColourSpace.GREY);
            case SRGB_16_BITS, OTHER -> picture.inColourSpace(ColourSpace.SRGB);
            case GREY, SRGB, CMYK -> picture.inColourSpace(picture.colourSpace());
        };
    }

    /** Adds a profile built from a PNG's gAMA and cHRM chunks, which libvips ignores. */
    private static VipsImage withPngGammaProfile(
            VipsImage picture, MemorySegment file, FileType type) {
        return Optional.of(file.asByteBuffer())
                .filter(content -> type == FileType.PNG)
                .flatMap(ColourProfile::ofPngGamma)
                .map(picture::withProfile)
                .orElseGet(picture::inMemory);
    }

    private VipsImage toSrgb(VipsImage picture) {
        if (picture.colourSpace() == ColourSpace.CMYK) {
            return inMemory(picture.convertedToSrgb("cmyk"));
        }
        if (picture.hasProfile() && !SrgbProfile.isSrgb(vips, picture.profile())) {
            try {
                VipsImage converted = inMemory(picture.convertedToSrgb("srgb"));
                if (converted.bands() == (picture.hasAlpha() ? 4 : 3)) {
                    return converted;
                }
                // The profile was for another colour model.
                converted.close();
            } catch (PictureRefusedException e) {
                // A broken profile. Browsers ignore it too.
            }
        }
        return picture.inColourSpace(ColourSpace.SRGB);
    }

    private static VipsImage inMemory(VipsImage picture) {
        return applyAndClose(picture, VipsImage::inMemory);
    }

    /** Applies an operation and closes its input. */
    private static VipsImage applyAndClose(
            VipsImage picture, Function<VipsImage, VipsImage> operation) {
        try (picture) {
            return operation.apply(picture);
        }
    }
}
