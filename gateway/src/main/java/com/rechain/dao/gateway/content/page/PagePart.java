package com.rechain.dao.gateway.content.page;

import java.util.List;

/**
 * One service response within a page, with the values needed to request the page's other parts.
 *
 * @param json the body as the service has sent it
 * @param facts values extracted from the body; their meaning depends on the {@link PagePartKind}
 * @param people the ids of the authors that the body names
 */
@SuppressWarnings("ArrayRecordComponent") // shared read-only bytes
record PagePart(byte[] json, List<String> facts, List<String> authorIds) {
    private static final int ID_BYTES = 80;

    int bytes() {
        return json.length + ID_BYTES * (facts.size() + authorIds.size());
    }
}
