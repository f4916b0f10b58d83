package com.rechain.dao.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Reads the files that the build packs into the gateway, from the class path. */
public final class PackedFiles {
    private PackedFiles() {}

    public static byte @Nullable [] find(String name) throws IOException {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        try (InputStream content = loader.getResourceAsStream(name)) {
            return content == null ? null : content.readAllBytes();
        }
    }

    public static byte[] read(String name) throws IOException {
        byte[] content = find(name);
        if (content == null) {
            throw new IOException("Missing from this build: " + name);
        }
        return content;
    }

    public static String text(String name) throws IOException {
        return new String(read(name), UTF_8);
    }
}
