package com.rechain.dao.user.spaces.core.template;

import com.rechain.dao.user.spaces.core.kind.SpaceKind;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.template.TemplateTerms.Delegating;
import com.rechain.dao.user.spaces.core.template.TemplateTerms.Quorum;

/** The kinds of communities that a space can be founded for. */
public enum SpaceTemplate {
    ASSOCIATION(
            "Association",
            "A club or society whose members have one vote each.",
            new TemplateTerms(Joining.REQUEST, Quorum.ofMembers(20), 7, Delegating.ONCE)),
    COOPERATIVE(
            "Cooperative",
            "A company or house that belongs to its members.",
            new TemplateTerms(Joining.INVITATION, Quorum.ofMembers(25), 14, Delegating.ONCE)),
    COMPANY_BOARD(
            "Company board",
            "A few people who decide in person and soon.",
            new TemplateTerms(Joining.INVITATION, Quorum.ofMembers(50), 3, Delegating.NEVER)),
    TOKEN_COMMUNITY(
            "Token community",
            "A large community whose votes weigh as much as the tokens behind them.",
            new TemplateTerms(Joining.OPEN, Quorum.ofWeight(4), 5, Delegating.REPEATEDLY)),
    NEIGHBOURHOOD_BUDGET(
            "Neighbourhood budget",
            "Neighbours who decide what to spend shared money on.",
            new TemplateTerms(Joining.REQUEST, Quorum.ofMembers(5), 21, Delegating.NEVER));

    private final String title;
    private final String summary;
    private final TemplateTerms terms;

    SpaceTemplate(String title, String summary, TemplateTerms terms) {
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

    public TemplateTerms terms() {
        return terms;
    }
}
