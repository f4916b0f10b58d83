package com.rechain.dao.tally.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.tally.json.Sha256;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;

/**
 * An entry of the public log: the hash of a record, and a tag by which those who know the id of a
 * proposal find all its entries. To others, the entries of one vote look unrelated.
 *
 * @param hash the SHA-256 of a salted record, in hexadecimal
 */
public record LogEntry(UUID proposalId, String hash) {
    /** The bytes of an entry: the hash, then the tag. */
    public static final int LENGTH = 48;

    /** A marker entry: all later votes use log format 2, which has a label before each ballot. */
    public static final LogEntry FORMAT_2 =
            new LogEntry(new UUID(0, 0), Sha256.hex("rechain-dao log format 2"));

    private static final int HASH_LENGTH = 32;

    /** The entry with these bytes, if it is about this proposal. */
    public static Optional<LogEntry> about(UUID proposalId, byte[] bytes) {
        return Optional.of(bytes)
                .filter(_ -> bytes.length == LENGTH)
                .map(_ -> new LogEntry(proposalId, HexFormat.of().formatHex(bytes, 0, HASH_LENGTH)))
                .filter(entry -> Arrays.equals(entry.bytes(), bytes));
    }

    public byte[] bytes() {
        byte[] record = HexFormat.of().parseHex(hash);
        byte[] tag = Sha256.of(proposalId.toString().getBytes(UTF_8), record);
        return ByteBuffer.allocate(LENGTH).put(record).put(tag, 0, LENGTH - HASH_LENGTH).array();
    }

    public byte[] leafHash() {
        return MerkleTree.leafHash(bytes());
    }
}
