package com.rechain.dao.perf.lab.community;

import java.util.List;
import java.util.UUID;

/**
 * What visits need besides members and open proposals.
 *
 * @param slug of the members' space
 * @param decided a proposal with a result
 * @param cookies for each voter, one that has not been used for a refresh
 */
public record VisitData(String slug, UUID decided, List<String> cookies) {
    /** Hides the cookies. */
    @Override
    public String toString() {
        return "VisitData[" + slug + "]";
    }
}
