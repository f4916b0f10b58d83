package com.rechain.dao.platform.cache.response;

import com.aayushatharva.brotli4j.Brotli4jLoader;
import com.aayushatharva.brotli4j.encoder.Encoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses responses that are sent often. Small ones stay as they are, because they fit into one
 * packet.
 */
final class Compression {
    static final int MIN_BYTES = 1_024;

    // This quality is ten times as fast as the highest quality, for a tenth more bytes.
    private static final int BROTLI_QUALITY = 5;
    private static final byte[] NONE = {};

    private Compression() {}

    /** {@code bytes} compressed by gzip; empty if that does not make them smaller. */
    static byte[] gzip(byte[] bytes) {
        if (bytes.length < MIN_BYTES) {
            return NONE;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(bytes.length / 2);
        try (GZIPOutputStream gzip = new Gzip(out)) {
            gzip.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to compress a response", e);
        }
        return smaller(out.toByteArray(), bytes);
    }

    /**
     * {@code bytes} compressed by Brotli; empty if that does not make them smaller, or if its
     * library does not run here.
     */
    static byte[] brotli(byte[] bytes) {
        if (bytes.length < MIN_BYTES || !Brotli4jLoader.isAvailable()) {
            return NONE;
        }
        try {
            return smaller(
                    Encoder.compress(bytes, new Encoder.Parameters().setQuality(BROTLI_QUALITY)),
                    bytes);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to compress a response", e);
        }
    }

    private static byte[] smaller(byte[] compressed, byte[] plain) {
        return compressed.length < plain.length ? compressed : NONE;
    }

    /**
     * Gzip at the highest compression level, because each response is compressed once and sent
     * often.
     */
    private static final class Gzip extends GZIPOutputStream {
        Gzip(ByteArrayOutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_COMPRESSION);
        }
    }
}
