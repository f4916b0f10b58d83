package com.rechain.dao.perf.request;

/**
 * A request as a load tool recorded it: one line with fields separated by tabs.
 *
 * @param sentAt epoch milliseconds
 * @param micros time until the end of the response
 * @param status the HTTP status; 0 if there was no response
 * @param step kind of request, such as {@code vote}
 * @param id the id of the account, proposal or file, or {@code proposal/voter} for a ballot
 * @param key the request's Idempotency-Key
 * @param content the handle, title or choice to be written, or {@code name/length} for a file
 */
public record RequestLine(
        long sentAt, long micros, int status, String step, String id, String key, String content) {
    private static final int FIELDS = 7;

    /**
     * @throws IllegalArgumentException when the line is incomplete
     */
    public static RequestLine parse(String line) {
        String[] fields = line.split("\t", -1);
        if (fields.length != FIELDS) {
            throw new IllegalArgumentException("incomplete request line: " + line);
        }
        return new RequestLine(
                Long.parseLong(fields[0]),
                Math.max(0, Math.round(Double.parseDouble(fields[1]))),
                Integer.parseInt(fields[2]),
                fields[3],
                fields[4],
                fields[5],
                fields[6]);
    }

    public boolean acknowledged() {
        return isWrite() && status / 100 == 2;
    }

    public boolean refused() {
        return isWrite() && status / 100 == 4;
    }

    /** Whether it is a write with unknown result. */
    public boolean undecided() {
        return isWrite() && !acknowledged() && !refused();
    }

    private boolean isWrite() {
        return switch (step) {
            case "register", "draft", "publish", "vote", "upload" -> true;
            default -> false;
        };
    }
}
