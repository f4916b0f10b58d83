package com.rechain.dao.perf.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the end of an HTTP/1.1 response in bytes that arrive in pieces. It reads only what a load
 * needs: the status, and whether the connection stays open.
 */
final class ResponseParser {
    private static final int HEAD_LIMIT = 64 * 1024;

    private enum Expecting {
        HEAD,
        BODY,
        CHUNK_SIZE,
        CHUNK,
        TRAILER,
        NOTHING
    }

    private Expecting expecting = Expecting.HEAD;
    private byte[] head = new byte[512];
    private int headLength;
    private int status;
    private boolean closes;
    private boolean hasChunk;
    private long left;
    private int lineLength;
    private @Nullable ByteArrayOutputStream body;

    /**
     * Reads {@code bytes} up to the end of the response.
     *
     * @return whether the response is complete
     * @throws MalformedResponseException when it is not HTTP/1.1
     */
    boolean take(ByteBuffer bytes) {
        while (expecting != Expecting.NOTHING && bytes.hasRemaining()) {
            switch (expecting) {
                case HEAD -> takeHead(bytes);
                case BODY -> takeBody(bytes, Expecting.NOTHING);
                case CHUNK -> takeBody(bytes, Expecting.CHUNK_SIZE);
                case CHUNK_SIZE -> takeChunkSize(bytes.get());
                case TRAILER -> takeTrailer(bytes.get());
                case NOTHING -> throw new IllegalStateException("the response was complete");
            }
        }
        return expecting == Expecting.NOTHING;
    }

    void reset() {
        expecting = Expecting.HEAD;
        headLength = 0;
        body = null;
    }

    /** Keeps the body of the next response. */
    void keepBody() {
        body = new ByteArrayOutputStream();
    }

    /** The body so far; empty unless it is kept. */
    String body() {
        return body == null ? "" : body.toString(StandardCharsets.UTF_8);
    }

    /** Whether the head and at least a part of the first chunk have arrived. */
    boolean hasChunk() {
        return hasChunk;
    }

    int status() {
        return status;
    }

    boolean closes() {
        return closes;
    }

    String head() {
        return new String(head, 0, headLength, ISO_8859_1);
    }

    private void takeHead(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            if (headLength == head.length) {
                grow();
            }
            byte b = bytes.get();
            head[headLength++] = b;
            if (b == '\n' && endsHead()) {
                readHead();
                return;
            }
        }
    }

    private void grow() {
        if (headLength >= HEAD_LIMIT) {
            throw new MalformedResponseException("the header of a response is too long");
        }
        head = Arrays.copyOf(head, headLength * 2);
    }

    private boolean endsHead() {
        return headLength >= 4
                && head[headLength - 2] == '\r'
                && head[headLength - 3] == '\n'
                && head[headLength - 4] == '\r';
    }

    private void readHead() {
        if (headLength < 16 || head[0] != 'H' || head[8] != ' ') {
            throw new MalformedResponseException("a response has no status line");
        }
        status = (head[9] - '0') * 100 + (head[10] - '0') * 10 + (head[11] - '0');
        closes = false;
        hasChunk = false;
        long length = -1;
        boolean chunked = false;
        for (int start = nextLine(0); start < headLength - 2; start = nextLine(start)) {
            if (headerStartsWith(start, "content-length:")) {
                length = Long.parseLong(value(start, 15));
            } else if (headerStartsWith(start, "transfer-encoding:")) {
                chunked = value(start, 18).equalsIgnoreCase("chunked");
            } else if (headerStartsWith(start, "connection:")) {
                closes = value(start, 11).equalsIgnoreCase("close");
            }
        }
        expectBody(chunked, length);
    }

    private void expectBody(boolean chunked, long length) {
        boolean none = status == 204 || status == 304;
        if (!none && chunked) {
            left = 0;
            lineLength = 0;
            expecting = Expecting.CHUNK_SIZE;
        } else if (none || length == 0) {
            expecting = Expecting.NOTHING;
        } else if (length > 0) {
            left = length;
            expecting = Expecting.BODY;
        } else {
            throw new MalformedResponseException("a response has no length");
        }
    }

    private void takeBody(ByteBuffer bytes, Expecting next) {
        int count = (int) Math.min(left, bytes.remaining());
        boolean isChunk = next == Expecting.CHUNK_SIZE;
        hasChunk |= isChunk;
        if (body != null) {
            // Leave out the CRLF after a chunk.
            byte[] kept = new byte[(int) Math.clamp(left - (isChunk ? 2 : 0), 0, count)];
            bytes.get(bytes.position(), kept);
            body.writeBytes(kept);
        }
        bytes.position(bytes.position() + count);
        left -= count;
        if (left == 0) {
            lineLength = 0;
            expecting = next;
        }
    }

    /** Reads the size of a chunk in hexadecimal; extensions after a semicolon are skipped. */
    private void takeChunkSize(byte b) {
        int digit = Character.digit(b, 16);
        if (b == '\n') {
            if (left == 0) {
                lineLength = 0;
                expecting = Expecting.TRAILER;
            } else {
                left += 2; // the CRLF after the chunk
                expecting = Expecting.CHUNK;
            }
        } else if (digit >= 0 && lineLength >= 0) {
            left = left * 16 + digit;
            lineLength++;
        } else {
            lineLength = -1;
        }
    }

    private void takeTrailer(byte b) {
        if (b == '\n') {
            expecting = lineLength == 0 ? Expecting.NOTHING : Expecting.TRAILER;
            lineLength = 0;
        } else if (b != '\r') {
            lineLength++;
        }
    }

    private int nextLine(int from) {
        int at = from;
        while (head[at] != '\n') {
            at++;
        }
        return at + 1;
    }

    private boolean headerStartsWith(int start, String name) {
        if (start + name.length() > headLength) {
            return false;
        }
        for (int i = 0; i < name.length(); i++) {
            if ((head[start + i] | (name.charAt(i) >= 'a' ? 0x20 : 0)) != name.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private String value(int start, int nameLength) {
        int end = nextLine(start);
        return new String(head, start + nameLength, end - start - nameLength, ISO_8859_1).strip();
    }
}
