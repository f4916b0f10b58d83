package com.rechain.dao.media.processing.picture.worker.vips;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.picture.EncodedPicture;
import com.rechain.dao.media.processing.picture.EncodedPicture.Format;
import com.rechain.dao.media.processing.picture.EncodedPicture.Variant;
import com.rechain.dao.media.processing.picture.PictureWidth;
import com.rechain.dao.media.processing.picture.worker.encoder.AverageColour;
import com.rechain.dao.media.processing.picture.worker.encoder.PictureRefusedException;
import com.rechain.dao.media.processing.picture.worker.encoder.PictureSize;
import com.rechain.dao.media.processing.picture.worker.encoder.VariantEncoder;
import com.rechain.dao.media.processing.picture.worker.system.NativeLibrary;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** Encodes pictures with libvips 8.13 or newer. */
public final class VipsEncoder implements VariantEncoder {
    static final String LIBRARY = "libvips.so.42";
    private static final List<String> LOADERS =
            List.of("VipsForeignLoadJpeg", "VipsForeignLoadPng", "VipsForeignLoadWebp");
    static final int WEBP_QUALITY = 78;
    private static final int WEBP_EFFORT = 2;
    private static final int JPEG_QUALITY = 78;

    /**
     * The WebP effort for large, detailed pictures, such as foliage. They take longest, and more
     * effort makes them hardly smaller (ADR 0054).
     */
    private static final int DETAILED_EFFORT = 1;

    private static final long LARGE_PIXELS = 1_000_000;
    private static final double DETAILED_BITS_PER_PIXEL = 1.5;

    private final NativeLibrary vips;
    private final VipsDecoder decoder;
    private final Executor secondThread =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());

    /** Loads libvips. Throws {@link IllegalArgumentException} if it is missing or too old. */
    public VipsEncoder() {
        vips = NativeLibrary.load(LIBRARY);
        decoder = new VipsDecoder(vips);
        try (Arena arena = Arena.ofConfined()) {
            if (vips.call("vips_init", 1, arena.allocateFrom("pictures")) != 0) {
                throw new IllegalArgumentException("libvips does not start.");
            }
            // Blocks all loaders except JPEG, PNG and WebP.
            vips.run("vips_operation_block_set", arena.allocateFrom("VipsForeignLoad"), 1);
            for (String loader : LOADERS) {
                vips.run("vips_operation_block_set", arena.allocateFrom(loader), 0);
            }
        }
        // One libvips thread per process, so that it does not slow the other processes.
        vips.run("vips_concurrency_set", 1);
        vips.run("vips_cache_set_max", 0);
    }

    @Override
    public String name() {
        return "libvips "
                + vips.callForPointer("vips_version_string", 0).reinterpret(64).getString(0);
    }

    @Override
    public EncodedPicture encode(FileType type, byte[] received) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment file = arena.allocateFrom(JAVA_BYTE, received);
            PictureSize whole = decoder.size(file);
            List<Integer> widths = PictureWidth.of(whole.width()).reversed();
            try (VipsImage picture =
                    decoder.decode(file, type, whole, whole.shrunk(widths.getFirst()))) {
                return encode(picture, whole, widths);
            }
        }
    }

    /** The largest width takes as long as the two others, so it has a thread of its own. */
    private EncodedPicture encode(VipsImage largest, PictureSize whole, List<Integer> widths) {
        VipsImage picture = largest.inMemory();
        CompletableFuture<List<Variant>> slowest =
                CompletableFuture.supplyAsync(
                        () -> variants(largest, widths.getFirst()), secondThread);
        try {
            List<Variant> variants = new ArrayList<>();
            for (int width : widths.subList(1, widths.size())) {
                VipsImage smaller = VipsDecoder.resize(picture, whole.shrunk(width));
                picture.close();
                picture = smaller;
                variants.addAll(variants(picture, width));
            }
            String colour = colour(picture);
            variants.addAll(0, slowest.join());
            return new EncodedPicture(whole.width(), whole.height(), colour, variants);
        } catch (CompletionException e) {
            throw e.getCause() instanceof PictureRefusedException refused ? refused : e;
        } finally {
            picture.close();
            // Waits for the second thread, because the caller frees the pixels that it reads.
            slowest.exceptionally(_ -> null).join();
        }
    }

    private static List<Variant> variants(VipsImage picture, int width) {
        Variant jpeg = jpeg(picture, width);
        int effort = webpEffort((long) picture.width() * picture.height(), jpeg.bytes().length);
        return List.of(webp(picture, width, effort), jpeg);
    }

    /** Chooses the WebP effort, using the JPEG's size as a measure of detail. */
    static int webpEffort(long pixels, int jpegBytes) {
        boolean isDetailed = (double) Byte.SIZE * jpegBytes / pixels >= DETAILED_BITS_PER_PIXEL;
        return isDetailed && pixels >= LARGE_PIXELS ? DETAILED_EFFORT : WEBP_EFFORT;
    }

    private static Variant webp(VipsImage picture, int width, int effort) {
        byte[] file = picture.save("vips_webpsave_buffer", WEBP_QUALITY, "effort", effort);
        return new Variant(width, Format.WEBP, WebpMetadataRemover.removeFrom(file));
    }

    private static Variant jpeg(VipsImage picture, int width) {
        try (VipsImage flat = opaque(picture)) {
            byte[] file = flat.save("vips_jpegsave_buffer", JPEG_QUALITY, "optimize_coding", 1);
            return new Variant(width, Format.JPEG, file);
        }
    }

    private static String colour(VipsImage picture) {
        try (VipsImage flat = opaque(picture)) {
            return AverageColour.of(flat.pixels());
        }
    }

    private static VipsImage opaque(VipsImage picture) {
        return picture.hasAlpha() ? picture.onWhite() : picture.inMemory();
    }
}
