package com.rechain.dao.devstack.demo;

import java.util.List;
import java.util.Map;

/**
 * A meeting of the demo that is under way: its first motion is decided, and the second is open.
 *
 * @param plan the body of the request that creates it, without space, time and officers
 * @param present the members who are checked in
 * @param proxies maps each absent member to their proxy holder
 */
public record MeetingScript(
        Map<String, Object> plan,
        String chair,
        String secretary,
        List<String> tellers,
        List<String> present,
        Map<String, String> proxies,
        Amendment amendment) {

    /** A new text for the third motion, which waits for the chair. */
    public record Amendment(String by, String body) {}
}
