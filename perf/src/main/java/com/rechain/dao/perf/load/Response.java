package com.rechain.dao.perf.load;

/**
 * The parts of an HTTP response that a load uses.
 *
 * @param status 0 if there was no response
 * @param head status line and header fields
 * @param body the body decoded as UTF-8; empty unless the request has a listener
 */
public record Response(int status, String head, String body) {
    /** Stands for a request without a response. */
    static final Response NONE = new Response(0, "", "");

    /** The value of the first header field with this name; empty if there is none. */
    public String header(String name) {
        return head.lines()
                .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElse("");
    }
}
