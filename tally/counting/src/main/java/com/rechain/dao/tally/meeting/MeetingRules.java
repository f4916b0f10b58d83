package com.rechain.dao.tally.meeting;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.rules.QuorumBase;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.rules.Visibility;

/** Derives the rules of a meeting's votes. */
public final class MeetingRules {

    private MeetingRules() {}

    /**
     * Adapts rules to an agenda item: the tally is hidden, invitees may vote, only the chair
     * changes the end, and a proxy covers a member's whole weight.
     *
     * @param proxyLimit the most proxies that one person may hold; 0 for no limit
     */
    public static Rules ofItem(Rules wanted, boolean paper, long proxyLimit) {
        ObjectNode rules =
                wanted.toJson()
                        .put("visibility", Visibility.HIDDEN_UNTIL_CLOSE.code())
                        .put("inviteesEligible", true)
                        .put("paper", paper);
        rules.putObject("ending").put("chair", true);
        boolean hasProxies = wanted.delegation().depth() > 0;
        ObjectNode delegation = rules.putObject("delegation").put("depth", hasProxies ? "1" : "0");
        if (hasProxies && proxyLimit > 0) {
            delegation.put("mostOwners", Long.toString(proxyLimit));
        }
        return Rules.parse(rules).orElseThrow();
    }

    /** An amendment's rules: simple majority, not secret, and the item's quorum and proxies. */
    public static Rules ofAmendment(Rules item) {
        ObjectNode rules =
                item.toJson()
                        .retain(
                                "quorum",
                                "visibility",
                                "inviteesEligible",
                                "paper",
                                "ending",
                                "delegation",
                                "oneMemberOneVote");
        if (item.quorum().base() == QuorumBase.AGAINST) {
            rules.remove("quorum");
        }
        return Rules.parseWithDefaults(SystemName.BASIC, rules).orElseThrow();
    }
}
