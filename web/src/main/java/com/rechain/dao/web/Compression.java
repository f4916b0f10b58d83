package com.rechain.dao.web;

import com.aayushatharva.brotli4j.Brotli4jLoader;
import com.aayushatharva.brotli4j.encoder.Encoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Compresses the files once, as well as possible, so that the gateway sends ready bytes. */
final class Compression {
    private static final Set<String> COMPRESSED =
            Set.of("png", "jpg", "webp", "avif", "woff2", "jar");

    private Compression() {}

    /** Writes {@code x.br} and {@code x.gz} beside each file where that saves something. */
    static void compress(Path site) throws IOException {
        for (Path file : SiteBuild.files(site).toList()) {
            String name = file.getFileName().toString();
            if (!COMPRESSED.contains(name.substring(name.lastIndexOf('.') + 1))) {
                byte[] content = Files.readAllBytes(file);
                write(file.resolveSibling(name + ".br"), brotli(content), content.length);
                write(file.resolveSibling(name + ".gz"), gzip(content), content.length);
            }
        }
    }

    static byte[] brotli(byte[] content) throws IOException {
        Brotli4jLoader.ensureAvailability();
        return Encoder.compress(content, new Encoder.Parameters().setQuality(11));
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new BestGzip(compressed)) {
            gzip.write(content);
        }
        return compressed.toByteArray();
    }

    private static void write(Path file, byte[] compressed, int before) throws IOException {
        if (compressed.length < before) {
            Files.write(file, compressed);
        }
    }

    private static final class BestGzip extends GZIPOutputStream {
        BestGzip(ByteArrayOutputStream target) throws IOException {
            super(target);
            def.setLevel(Deflater.BEST_COMPRESSION);
        }
    }
}
