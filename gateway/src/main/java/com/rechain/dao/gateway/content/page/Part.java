package com.rechain.dao.gateway.content.page;

import java.util.List;

/**
 * The answer of a service, with what the page needs to know to ask for its other parts.
 *
 * @param json the body as the service has sent it
 * @param facts values from it; their meaning depends on the {@link PartKind}
 * @param people the ids of the authors that it names
 */
@SuppressWarnings("ArrayRecordComponent") // shared read-only bytes
record Part(byte[] json, List<String> facts, List<String> people) {
    private static final int ID_BYTES = 80;

    int bytes() {
        return json.length + ID_BYTES * (facts.size() + people.size());
    }
}
