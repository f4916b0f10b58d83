package com.rechain.dao.perf.lab.community;

import java.util.List;
import java.util.UUID;

/**
 * The data that visits need besides members and open proposals.
 *
 * @param slug the slug of the members' space
 * @param decided a proposal with a result
 * @param cookies an unused refresh cookie for each voter
 */
public record VisitData(String slug, UUID decided, List<String> cookies) {
    /** Hides the cookies. */
    @Override
    public String toString() {
        return "VisitData[" + slug + "]";
    }
}
