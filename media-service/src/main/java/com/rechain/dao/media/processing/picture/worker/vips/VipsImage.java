package com.rechain.dao.media.processing.picture.worker.vips;

import static java.lang.foreign.MemorySegment.NULL;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_DOUBLE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import com.rechain.dao.media.processing.picture.PictureRefusal;
import com.rechain.dao.media.processing.picture.worker.encoder.PictureRefusedException;
import com.rechain.dao.media.processing.picture.worker.encoder.PictureSize;
import com.rechain.dao.media.processing.picture.worker.system.NativeLibrary;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.stream.Stream;

/**
 * A libvips image, freed on close. Operations return a new image, whose pixels are computed only
 * when it is copied to memory or saved.
 */
final class VipsImage implements AutoCloseable {
    private static final int CUBIC = 2;
    private static final int UNSIGNED_BYTES = 0;
    private static final String PROFILE = "icc-profile-data";
    private static final long MAX_FIELDS = 1 << 20;

    private final NativeLibrary vips;
    private final MemorySegment image;

    private VipsImage(NativeLibrary vips, MemorySegment image) {
        this.vips = vips;
        this.image = image;
    }

    /** Reads the header of a file, and the pixels when they are needed. */
    static VipsImage open(NativeLibrary vips, MemorySegment file, String options) {
        try (Arena arena = Arena.ofConfined()) {
            String function = "vips_image_new_from_buffer";
            MemorySegment text = arena.allocateFrom(options);
            return image(vips, vips.callForPointer(function, 3, file, file.byteSize(), text, NULL));
        }
    }

    /** Creates an image of one row from RGB values. */
    static VipsImage row(NativeLibrary vips, byte[] values) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment bytes = arena.allocateFrom(JAVA_BYTE, values);
            Object[] arguments = {bytes, bytes.byteSize(), values.length / 3, 1, 3, UNSIGNED_BYTES};
            return image(
                    vips, vips.callForPointer("vips_image_new_from_memory_copy", 6, arguments));
        }
    }

    int width() {
        return vips.call("vips_image_get_width", 1, image);
    }

    int height() {
        return vips.call("vips_image_get_height", 1, image);
    }

    /** How many values a pixel has. */
    int bands() {
        return vips.call("vips_image_get_bands", 1, image);
    }

    boolean hasAlpha() {
        return vips.call("vips_image_hasalpha", 1, image) != 0;
    }

    /** Whether turning the picture upright swaps its width and height. */
    boolean isOnItsSide() {
        return vips.call("vips_image_get_orientation_swap", 1, image) != 0;
    }

    boolean hasProfile() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocateFrom(PROFILE);
            return vips.callForPointer("vips_image_get_typeof", 2, image, name).address() != 0;
        }
    }

    /** The ICC profile. Call only if {@link #hasProfile} is true. */
    byte[] profile() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocateFrom(PROFILE);
            MemorySegment bytes = arena.allocate(ADDRESS);
            MemorySegment length = arena.allocate(JAVA_LONG);
            check(vips, vips.call("vips_image_get_blob", 4, image, name, bytes, length));
            return bytes.get(ADDRESS, 0).reinterpret(length.get(JAVA_LONG, 0)).toArray(JAVA_BYTE);
        }
    }

    /** The picture as RGB with {@code profile} attached, but not applied. */
    VipsImage withProfile(byte[] profile) {
        VipsImage described = inColourSpace(ColourSpace.SRGB);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocateFrom(PROFILE);
            MemorySegment bytes = arena.allocateFrom(JAVA_BYTE, profile);
            vips.run(
                    "vips_image_set_blob_copy",
                    described.image,
                    name,
                    bytes,
                    (long) profile.length);
        }
        return described;
    }

    ColourSpace colourSpace() {
        return ColourSpace.of(vips.call("vips_image_get_interpretation", 1, image));
    }

    VipsImage inColourSpace(ColourSpace space) {
        return apply("vips_colourspace", 3, space.number());
    }

    /** Converts to sRGB from the embedded profile, or else from {@code fallbackProfile}. */
    VipsImage convertedToSrgb(String fallbackProfile) {
        return apply(
                "vips_icc_transform", 3, "srgb", "embedded", 1, "input_profile", fallbackProfile);
    }

    VipsImage upright() {
        return apply("vips_autorot", 2);
    }

    VipsImage resized(PictureSize target) {
        double across = (double) target.width() / width();
        double down = (double) target.height() / height();
        return apply("vips_resize", 3, across, "vscale", down, "kernel", CUBIC);
    }

    /** Premultiplies alpha, so that hidden colours don't bleed through when resizing. */
    VipsImage premultiplied() {
        return apply("vips_premultiply", 2);
    }

    VipsImage unpremultiplied() {
        try (VipsImage exact = apply("vips_unpremultiply", 2)) {
            return exact.apply("vips_cast", 3, UNSIGNED_BYTES);
        }
    }

    /** Flattens transparency onto a white background. */
    VipsImage onWhite() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment values = arena.allocateFrom(JAVA_DOUBLE, 255, 255, 255);
            MemorySegment white = vips.callForPointer("vips_array_double_new", 2, values, 3);
            try {
                return apply("vips_flatten", 2, "background", white);
            } finally {
                vips.run("vips_area_unref", white);
            }
        }
    }

    /** Computes all pixels now, once. Otherwise each use computes them again. */
    VipsImage inMemory() {
        return image(vips, vips.callForPointer("vips_image_copy_memory", 1, image));
    }

    /**
     * Removes all metadata. The strip option is not enough, because libvips 8.14 still writes
     * metadata to WebP. Call only on an unshared picture from {@link #inMemory}.
     */
    void removeMetadata() {
        MemorySegment names = vips.callForPointer("vips_image_get_fields", 1, image);
        MemorySegment list = names.reinterpret(MAX_FIELDS * ADDRESS.byteSize());
        for (long i = 0; list.getAtIndex(ADDRESS, i).address() != 0; i++) {
            // Built-in fields such as width and height are not affected.
            vips.call("vips_image_remove", 2, image, list.getAtIndex(ADDRESS, i));
        }
        vips.run("g_strfreev", names);
    }

    /** Encodes the picture without its metadata. */
    byte[] save(String function, int quality, String option, int value) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment bytes = arena.allocate(ADDRESS);
            MemorySegment length = arena.allocate(JAVA_LONG);
            Object[] options = {"Q", quality, "strip", 1, option, value};
            check(vips, call(function, 3, arena, Stream.of(image, bytes, length), options));
            return copyAndFree(bytes.get(ADDRESS, 0), length.get(JAVA_LONG, 0));
        }
    }

    /** The samples of all pixels, interleaved. */
    byte[] pixels() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment length = arena.allocate(JAVA_LONG);
            MemorySegment bytes =
                    vips.callForPointer("vips_image_write_to_memory", 2, image, length);
            check(vips, bytes.address() == 0 ? -1 : 0);
            return copyAndFree(bytes, length.get(JAVA_LONG, 0));
        }
    }

    @Override
    public void close() {
        vips.run("g_object_unref", image);
    }

    private VipsImage apply(String function, int fixed, Object... arguments) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment out = arena.allocate(ADDRESS);
            check(vips, call(function, fixed, arena, Stream.of(image, out), arguments));
            return new VipsImage(vips, out.get(ADDRESS, 0));
        }
    }

    private int call(
            String function, int fixed, Arena arena, Stream<Object> first, Object... others) {
        Stream<Object> inNativeMemory =
                Stream.of(others)
                        .map(value -> value instanceof String s ? arena.allocateFrom(s) : value);
        Stream<Object> all = Stream.concat(first, inNativeMemory);
        return vips.call(function, fixed, Stream.concat(all, Stream.of(NULL)).toArray());
    }

    private byte[] copyAndFree(MemorySegment bytes, long length) {
        byte[] taken = bytes.reinterpret(length).toArray(JAVA_BYTE);
        vips.run("g_free", bytes);
        return taken;
    }

    private static VipsImage image(NativeLibrary vips, MemorySegment image) {
        check(vips, image.address() == 0 ? -1 : 0);
        return new VipsImage(vips, image);
    }

    private static void check(NativeLibrary vips, int status) {
        if (status != 0) {
            String message =
                    vips.callForPointer("vips_error_buffer", 0).reinterpret(4096).getString(0);
            vips.run("vips_error_clear");
            throw new PictureRefusedException(PictureRefusal.DAMAGED, message.strip());
        }
    }

    /** The colour spaces of received pictures that matter here, by their numbers in libvips. */
    enum ColourSpace {
        GREY(1),
        CMYK(15),
        SRGB(22),
        SRGB_16_BITS(25),
        GREY_16_BITS(26),
        OTHER(-1);

        private final int number;

        ColourSpace(int number) {
            this.number = number;
        }

        int number() {
            return number;
        }

        private static ColourSpace of(int number) {
            return Stream.of(values())
                    .filter(space -> space.number == number)
                    .findFirst()
                    .orElse(OTHER);
        }
    }
}
