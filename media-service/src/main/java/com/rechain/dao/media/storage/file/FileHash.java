package com.rechain.dao.media.storage.file;

import com.rechain.dao.platform.encoding.Digests;
import com.rechain.dao.platform.id.Ids;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.UUID;

/**
 * Computes the hash that starts a file's key. It covers the content and the space or user it was
 * uploaded to, so that a key does not reveal what is stored elsewhere.
 */
public final class FileHash {
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";
    private static final int BITS = 160;
    private static final int BITS_OF_A_LETTER = 5;

    private FileHash() {}

    /**
     * The hash of a received file.
     *
     * @param ownerId the id of the space, or of the user for a profile picture
     */
    public static String of(UUID ownerId, Path received) {
        MessageDigest content = Digests.sha256();
        try (InputStream in = new DigestInputStream(Files.newInputStream(received), content)) {
            in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read a received file", e);
        }
        return of(ownerId, content.digest());
    }

    static String of(UUID ownerId, byte[] sha256OfContent) {
        MessageDigest digest = Digests.sha256();
        digest.update(Ids.toBytes(ownerId));
        return base32(digest.digest(sha256OfContent));
    }

    /** The first 160 bits in lower-case Base32. */
    private static String base32(byte[] bytes) {
        StringBuilder text = new StringBuilder(BITS / BITS_OF_A_LETTER);
        for (int bit = 0; bit < BITS; bit += BITS_OF_A_LETTER) {
            int at = bit / 8;
            int twoBytes = (bytes[at] & 0xFF) << 8 | (bytes[at + 1] & 0xFF);
            text.append(ALPHABET.charAt(twoBytes >> (16 - BITS_OF_A_LETTER - bit % 8) & 31));
        }
        return text.toString();
    }
}
