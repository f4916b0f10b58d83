package com.rechain.dao.perf.bench.suite.vote;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;

/**
 * Parses the number of ballots from the latest event of a tally stream. Accepts the bytes in chunks
 * of any size and does not buffer them.
 */
final class BallotCountParser {
    private static final byte[] FIELD = "\"ballots\":".getBytes(US_ASCII);

    private int matched;
    private int number;
    private int latest = -1;

    void read(ByteBuffer piece) {
        while (piece.hasRemaining()) {
            byte next = piece.get();
            if (matched == FIELD.length) {
                readDigit(next);
            } else if (next == FIELD[matched]) {
                matched++;
                number = 0;
            } else {
                matched = next == FIELD[0] ? 1 : 0;
            }
        }
    }

    /** The number in the latest event; -1 before the first one. */
    int latest() {
        return latest;
    }

    private void readDigit(byte next) {
        if (next >= '0' && next <= '9') {
            number = 10 * number + next - '0';
        } else {
            latest = number;
            matched = 0;
        }
    }
}
