package com.rechain.dao.backup.archive;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes the SHA-256 checksums of the entries of a backup. */
final class Checksum {
    private Checksum() {}

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A line of the list of checksums, in the format of sha256sum. */
    static String line(byte[] digest, String name) {
        return HexFormat.of().formatHex(digest) + "  " + name + "\n";
    }
}
