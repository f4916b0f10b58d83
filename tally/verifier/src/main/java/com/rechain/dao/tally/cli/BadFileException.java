package com.rechain.dao.tally.cli;

import com.rechain.dao.tally.json.Fault;

/**
 * Thrown if a vote file cannot be counted. The message names the place in the file, what is wrong
 * there and what is expected.
 */
final class BadFileException extends Exception {
    private static final long serialVersionUID = 1L;

    BadFileException(String message) {
        super(message);
    }

    static BadFileException at(String place, String message) {
        return new BadFileException(place + ": " + message);
    }

    /** The first fault of the value at {@code place}. */
    static BadFileException of(String place, Fault fault) {
        String whole = fault.place().isEmpty() ? place : place + "." + fault.place();
        return at(whole, fault.message());
    }
}
