package com.rechain.dao.gateway.content.page;

import io.vertx.core.Future;
import java.util.Set;

/**
 * Defines which parts (service responses) each page of the web app needs, and loads them. The space
 * is loaded first where possible, because it shows whether the caller is a member, and only members
 * get the space's cached parts.
 */
final class PageContents {
    private static final Set<String> WITHOUT_A_RESULT =
            Set.of("DRAFT", "SIGNING", "PENDING", "ACTIVE", "TALLYING", "CANCELED");

    private PageContents() {}

    static Future<?> loadStartPage(PageRequest page) {
        return Future.all(page.main(PartKind.VOTES, ""), page.addOptional(PartKind.MEETINGS, ""));
    }

    static Future<?> loadSpacePage(PageRequest page, String idOrSlug) {
        return page.main(PartKind.OVERVIEW, idOrSlug)
                .compose(overview ->
                        Future.all(
                                addProposalsAndSummaries(page, overview.facts().getFirst()),
                                page.addOptional(PartKind.MEETINGS, "")));
    }

    private static Future<?> addProposalsAndSummaries(PageRequest page, String spaceId) {
        return page.addOptional(PartKind.PROPOSALS, spaceId)
                .compose(list ->
                        list.filter(found -> !found.facts().isEmpty())
                                .map(found ->
                                        page.addOptional(
                                                PartKind.SUMMARIES, PartKind.keyOf(found.facts())))
                                .orElseGet(Future::succeededFuture));
    }

    static Future<?> loadProposalPage(PageRequest page, String id) {
        String space = page.knownSpace(PartKind.PROPOSAL, id);
        if (space != null) {
            return page.addOptional(PartKind.OVERVIEW, space)
                    .compose(_ -> page.main(PartKind.PROPOSAL, id))
                    .compose(proposal -> addCommentsAndResult(page, id, proposal));
        }
        return page.main(PartKind.PROPOSAL, id)
                .compose(proposal ->
                        page.addOptional(PartKind.OVERVIEW, proposal.facts().getFirst())
                                .compose(_ -> addCommentsAndResult(page, id, proposal)));
    }

    private static Future<?> addCommentsAndResult(PageRequest page, String id, Part proposal) {
        String state = proposal.facts().get(1);
        return Future.all(
                state.equals("DRAFT")
                        ? Future.succeededFuture()
                        : page.addOptional(PartKind.COMMENTS, id),
                WITHOUT_A_RESULT.contains(state)
                        ? Future.succeededFuture()
                        : page.addOptional(PartKind.RESULT, id));
    }
}
