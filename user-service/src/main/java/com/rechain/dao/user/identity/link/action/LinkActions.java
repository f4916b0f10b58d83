package com.rechain.dao.user.identity.link.action;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.LinkState;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.shared.web.UserProblem;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;

/** Looks up an open mail link and its action by the link's token. */
@ApplicationScoped
public class LinkActions {
    private final MailLinks links;
    private final List<LinkAction> actions;

    LinkActions(MailLinks links, @All List<LinkAction> actions) {
        this.links = links;
        this.actions = actions;
    }

    /** An open link and what it does. */
    public record OpenLink(MailLink link, LinkAction action) {}

    /** The link with this token, if it can still be used. */
    public Optional<OpenLink> open(String token) {
        return links.open(token)
                .flatMap(link -> action(link.kind()).map(action -> new OpenLink(link, action)));
    }

    /** Builds the problem that explains why the link with this token cannot be used. */
    public Problem closedProblem(String token) {
        LinkState state = links.state(token).orElse(null);
        LinkKind kind = links.kind(token).orElse(null);
        if (state == null || kind == null) {
            return PlatformProblem.NOT_FOUND.with("There is no such link.");
        }
        // An open link can be unusable, for example after its account was closed.
        LinkState shown = state == LinkState.OPEN ? LinkState.REVOKED : state;
        String advice =
                state == LinkState.USED
                        ? "It has done what it was for. There is nothing left to do."
                        : "Ask for another mail if you still need the link.";
        return UserProblem.LINK_CLOSED
                .with(advice)
                .and("state", shown.name())
                .and("kind", kind.name());
    }

    private Optional<LinkAction> action(LinkKind kind) {
        return actions.stream().filter(action -> action.kind() == kind).findFirst();
    }
}
