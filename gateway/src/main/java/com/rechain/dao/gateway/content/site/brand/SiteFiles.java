package com.rechain.dao.gateway.content.site.brand;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.encoding.Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPOutputStream;

/** The files of the web app by path, while the operator's settings are applied. */
public final class SiteFiles {
    private static final int HASH_BYTES = 5;

    private final Map<String, byte[]> files;

    public SiteFiles(Map<String, byte[]> files) {
        this.files = new HashMap<>(files);
    }

    public Map<String, byte[]> all() {
        return Map.copyOf(files);
    }

    /** Adds a file under a content-hashed name, so it can be cached; returns its path. */
    String add(String name, String extension, byte[] content) {
        String path = "/assets/%s-%s.%s".formatted(name, hash(content), extension);
        files.put(path, content);
        // PNG is compressed already.
        if (!extension.equals("png")) {
            files.put(path + ".gz", gzip(content));
        }
        return path;
    }

    /** Edits an existing text file, and replaces its compressed variants. */
    public void change(String path, UnaryOperator<String> change) {
        put(path, change.apply(text(path)));
    }

    public void put(String path, String text) {
        byte[] content = text.getBytes(UTF_8);
        files.put(path, content);
        files.put(path + ".gz", gzip(content));
        files.remove(path + ".br");
    }

    public String text(String path) {
        byte[] content = files.get(path);
        if (content == null) {
            throw new IllegalStateException("The web app has no " + path);
        }
        return new String(content, UTF_8);
    }

    /** A short hash of {@code content}, for file names. */
    static String hash(byte[] content) {
        byte[] hash = Digests.sha256().digest(content);
        return HexFormat.of().formatHex(hash, 0, HASH_BYTES);
    }

    private static byte[] gzip(byte[] content) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
            gzip.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to compress a file of the web app", e);
        }
        return compressed.toByteArray();
    }
}
