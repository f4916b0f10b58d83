package com.rechain.dao.gateway.request.route;

/**
 * Checks bytes one by one for well-formed UTF-8: no overlong forms, no surrogates, nothing beyond
 * U+10FFFF. Follows the decoder of the WHATWG Encoding Standard.
 */
final class Utf8Check {
    static final String REASON = "The percent-encoded bytes are not valid UTF-8.";

    private int missingBytes;
    private int lowest = 0x80;
    private int highest = 0xbf;

    /** Consumes {@code octet}; returns false if it is invalid at this position. */
    boolean accept(int octet) {
        if (missingBytes == 0) {
            return begin(octet);
        }
        if (octet < lowest || octet > highest) {
            return false;
        }
        lowest = 0x80;
        highest = 0xbf;
        missingBytes--;
        return true;
    }

    boolean complete() {
        return missingBytes == 0;
    }

    private boolean begin(int octet) {
        if (octet < 0x80) {
            return true;
        }
        if (octet < 0xc2 || octet > 0xf4) {
            return false;
        }
        missingBytes = octet < 0xe0 ? 1 : octet < 0xf0 ? 2 : 3;
        switch (octet) {
            case 0xe0 -> lowest = 0xa0;
            case 0xed -> highest = 0x9f;
            case 0xf0 -> lowest = 0x90;
            case 0xf4 -> highest = 0x8f;
            default -> {}
        }
        return true;
    }
}
