package com.rechain.dao.perf.fault.agent;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The code of the faults: each method belongs to a {@link CodeFault} and is called by the service.
 */
public final class CodeFaultHooks {
    private static final int BLOCK = 64 * 1_024;
    private static final long BURNED_NANOS = 12_000_000;
    private static final int ALLOCATED_BLOCKS = 64;
    private static final int LEAKED_BYTES = 32 * 1_024;
    private static final long DELAY_MILLIS = 60;
    private static final String ONE_ROW =
            "SELECT reason FROM ballot_revision WHERE proposal_id = ? AND voter_id = ? AND revision"
                    + " = ?";

    private static final Queue<byte[]> LEAKED = new ConcurrentLinkedQueue<>();

    // Volatile, so that the compiler does not remove the work.
    private static volatile byte[] sink = {};

    private CodeFaultHooks() {}

    /** Sends one statement for each row, like code that loads related rows one by one. */
    public static void nPlusOne(Object row) throws SQLException {
        Connection connection = ((ResultSet) row).getStatement().getConnection();
        try (PreparedStatement one = connection.prepareStatement(ONE_ROW)) {
            one.setBytes(1, new byte[16]);
            one.setBytes(2, new byte[16]);
            one.setInt(3, 1);
            one.executeQuery().close();
        }
    }

    /** Hashes zeros for some milliseconds. */
    public static void burn(Object handler) throws NoSuchAlgorithmException {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        byte[] block = new byte[BLOCK];
        for (long end = System.nanoTime() + BURNED_NANOS; System.nanoTime() - end < 0; ) {
            digest.update(block);
        }
        sink = digest.digest();
    }

    /** Allocates megabytes and drops them. */
    public static void allocate(Object handler) {
        for (int i = 0; i < ALLOCATED_BLOCKS; i++) {
            sink = new byte[BLOCK];
        }
    }

    /** Keeps some kilobytes forever. */
    public static void leak(Object handler) {
        LEAKED.add(new byte[LEAKED_BYTES]);
    }

    public static void delay(Object handler) throws InterruptedException {
        Thread.sleep(DELAY_MILLIS);
    }
}
