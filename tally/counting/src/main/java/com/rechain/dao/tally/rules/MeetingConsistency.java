package com.rechain.dao.tally.rules;

import com.rechain.dao.tally.json.ObjectReader;

/** Checks that a meeting's rules (chair, paper ballots, proxies) fit a vote's other rules. */
final class MeetingConsistency {

    private MeetingConsistency() {}

    static void check(Rules rules, ObjectReader reader) {
        if ((rules.chairEnds() || rules.allowsPaper() || rules.countsPresent())
                && !rules.ending().equals(EndingRule.FIXED)) {
            reader.fault(
                    "ending",
                    "ending-of-chair",
                    "Ballots cannot move the end of a vote that has a chair, takes paper or counts those present. Leave out extensionSeconds, superQuorum and early.");
        }
        if (rules.mostOwners() > 0 && !rules.delegation().equals(DelegationRule.DIRECT)) {
            reader.fault(
                    "delegation.mostOwners",
                    "whole-proxies",
                    "Limited proxies are whole, and are not passed on. Use depth \"1\", and leave out cap.");
        }
        if (rules.allowsPaper() && rules.visibility() == Visibility.PUBLIC_LIVE) {
            reader.fault(
                    "visibility",
                    "paper-is-hidden",
                    "A vote with paper has no live tally, because paper is cast last. Use HIDDEN_UNTIL_CLOSE.");
        }
    }
}
