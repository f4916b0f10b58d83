package com.rechain.dao.user.spaces.core.template;

import com.rechain.dao.user.spaces.core.kind.SpaceKind;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.template.TemplateDefaults.DelegationDepth;
import com.rechain.dao.user.spaces.core.template.TemplateDefaults.Quorum;

/** The kinds of communities that a space can be founded for. */
public enum SpaceTemplate {
    ASSOCIATION(
            "Association",
            "A club or society whose members have one vote each.",
            new TemplateDefaults(Joining.REQUEST, Quorum.ofMembers(20), 7, DelegationDepth.ONCE)),
    COOPERATIVE(
            "Cooperative",
            "A company or house that belongs to its members.",
            new TemplateDefaults(
                    Joining.INVITATION, Quorum.ofMembers(25), 14, DelegationDepth.ONCE)),
    COMPANY_BOARD(
            "Company board",
            "A few people who decide in person and soon.",
            new TemplateDefaults(
                    Joining.INVITATION, Quorum.ofMembers(50), 3, DelegationDepth.NEVER)),
    TOKEN_COMMUNITY(
            "Token community",
            "A large community whose votes weigh as much as the tokens behind them.",
            new TemplateDefaults(Joining.OPEN, Quorum.ofWeight(4), 5, DelegationDepth.REPEATEDLY)),
    NEIGHBOURHOOD_BUDGET(
            "Neighbourhood budget",
            "Neighbours who decide what to spend shared money on.",
            new TemplateDefaults(Joining.REQUEST, Quorum.ofMembers(5), 21, DelegationDepth.NEVER));

    private final String title;
    private final String summary;
    private final TemplateDefaults terms;

    SpaceTemplate(String title, String summary, TemplateDefaults terms) {
        this.title = title;
        this.summary = summary;
        this.terms = terms;
    }

    String title() {
        return title;
    }

    String summary() {
        return summary;
    }

    /** The kind of space that the template is meant for. */
    SpaceKind kind() {
        return SpaceKinds.of(this == TOKEN_COMMUNITY);
    }

    public TemplateDefaults terms() {
        return terms;
    }
}
