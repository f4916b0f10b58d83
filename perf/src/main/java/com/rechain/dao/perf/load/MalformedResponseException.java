package com.rechain.dao.perf.load;

/** A response is not HTTP/1.1, or uses a feature that the generator does not support. */
final class MalformedResponseException extends RuntimeException {
    MalformedResponseException(String message) {
        super(message);
    }
}
