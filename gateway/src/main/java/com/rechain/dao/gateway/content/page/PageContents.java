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
        return Future.all(
                page.main(PagePartKind.VOTES, ""), page.addOptional(PagePartKind.MEETINGS, ""));
    }

    static Future<?> loadSpacePage(PageRequest page, String idOrSlug) {
        return page.main(PagePartKind.OVERVIEW, idOrSlug)
                .compose(overview ->
                        Future.all(
                                addProposalsAndSummaries(page, overview.facts().getFirst()),
                                page.addOptional(PagePartKind.MEETINGS, "")));
    }

    private static Future<?> addProposalsAndSummaries(PageRequest page, String spaceId) {
        return page.addOptional(PagePartKind.PROPOSALS, spaceId)
                .compose(list ->
                        list.filter(found -> !found.facts().isEmpty())
                                .map(found ->
                                        page.addOptional(
                                                PagePartKind.SUMMARIES,
                                                PagePartKind.keyOf(found.facts())))
                                .orElseGet(Future::succeededFuture));
    }

    static Future<?> loadProposalPage(PageRequest page, String id) {
        String space = page.knownSpace(PagePartKind.PROPOSAL, id);
        if (space != null) {
            return page.addOptional(PagePartKind.OVERVIEW, space)
                    .compose(_ -> page.main(PagePartKind.PROPOSAL, id))
                    .compose(proposal -> addCommentsAndResult(page, id, proposal));
        }
        return page.main(PagePartKind.PROPOSAL, id)
                .compose(proposal ->
                        page.addOptional(PagePartKind.OVERVIEW, proposal.facts().getFirst())
                                .compose(_ -> addCommentsAndResult(page, id, proposal)));
    }

    private static Future<?> addCommentsAndResult(PageRequest page, String id, PagePart proposal) {
        String state = proposal.facts().get(1);
        return Future.all(
                state.equals("DRAFT")
                        ? Future.succeededFuture()
                        : page.addOptional(PagePartKind.COMMENTS, id),
                WITHOUT_A_RESULT.contains(state)
                        ? Future.succeededFuture()
                        : page.addOptional(PagePartKind.RESULT, id));
    }
}
