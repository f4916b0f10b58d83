package com.rechain.dao.proposal.search;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.proposal.StrictUuid;
import com.rechain.dao.proposal.proposal.api.PageParameters;
import com.rechain.dao.proposal.proposal.state.ProposalStage;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.search.query.ListSort;
import com.rechain.dao.proposal.search.query.ProposalFilter;
import com.rechain.dao.proposal.search.query.SearchTerms;
import io.quarkus.security.UnauthorizedException;
import jakarta.ws.rs.QueryParam;
import java.util.Arrays;
import java.util.Locale;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.jspecify.annotations.Nullable;

/** The query parameters of the list as they were sent. {@link #filter} checks them. */
public class ListParameters {
    static final String MYSELF = "me";

    @QueryParam("spaceId")
    @Parameter(schema = @Schema(type = SchemaType.STRING, format = "uuid"))
    @Nullable String spaceId;

    @QueryParam("state")
    @Parameter(schema = @Schema(implementation = ProposalState.class))
    @Nullable String state;

    @QueryParam("stage")
    @Parameter(
            schema = @Schema(implementation = ProposalStage.class),
            description =
                    "One of the six states that people see. Only basic and optimistic votes are ACCEPTED or REJECTED.")
    @Nullable String stage;

    @QueryParam("authorId")
    @Parameter(description = "A user's id, or me.")
    @Nullable String authorId;

    @QueryParam("label")
    @Nullable String label;

    @QueryParam("q")
    @Parameter(
            description =
                    "Finds proposals with all these words in title or body. The beginning of a word is enough. In Chinese, Japanese, Korean and Thai, any part of a sentence is enough.")
    @Nullable String q;

    @QueryParam("sort")
    @Parameter(
            description =
                    "current needs spaceId. It lists open votes by their end, then upcoming ones, then the others from the latest end. A vote that opens or closes between two pages can be missed or repeated.",
            schema =
                    @Schema(
                            enumeration = {"newest", "oldest", "endsAt", "-endsAt", "current"},
                            defaultValue = "newest"))
    @Nullable String sort;

    @QueryParam("limit")
    @Parameter(
            schema =
                    @Schema(
                            type = SchemaType.INTEGER,
                            minimum = "1",
                            maximum = "100",
                            defaultValue = "20"))
    @Nullable String limit;

    @QueryParam("cursor")
    @Nullable String cursor;

    /**
     * The filter that {@code viewer} asks for.
     *
     * @throws ProblemException {@code malformed-request} if a parameter is invalid
     * @throws UnauthorizedException if an anonymous caller asks for their own proposals
     */
    ProposalFilter filter(@Nullable UUID viewer) {
        ProposalState wanted = state == null ? null : named("state", state, ProposalState.values());
        ProposalStage shown = stage == null ? null : named("stage", stage, ProposalStage.values());
        UUID author = author(viewer, wanted == ProposalState.DRAFT || shown == ProposalStage.DRAFT);
        return new ProposalFilter(
                spaceId == null ? null : id("spaceId", spaceId),
                wanted,
                shown,
                author,
                author != null && author.equals(viewer),
                label == null ? null : label(label),
                q == null ? null : expression(q),
                sort == null ? ListSort.NEWEST : sortNamed(sort),
                PageParameters.limit(limit),
                cursor);
    }

    private @Nullable UUID author(@Nullable UUID viewer, boolean drafts) {
        boolean ownDrafts = drafts && authorId == null;
        if (MYSELF.equals(authorId) || ownDrafts) {
            if (viewer == null) {
                throw new UnauthorizedException();
            }
            return viewer;
        }
        return authorId == null ? null : id("authorId", authorId);
    }

    private static String label(String text) {
        return WrittenText.cleanLine(text).toLowerCase(Locale.ROOT);
    }

    private static String expression(String text) {
        if (text.length() > SearchTerms.MAX_LENGTH) {
            throw malformed(
                    "q",
                    "length",
                    "It must have at most " + SearchTerms.MAX_LENGTH + " characters.");
        }
        return SearchTerms.expression(text)
                .orElseThrow(
                        () -> malformed("q", "words", "It needs at least one letter or digit."));
    }

    private static <E extends Enum<E>> E named(String parameter, String text, E[] known) {
        return Arrays.stream(known)
                .filter(one -> one.name().equals(text))
                .findFirst()
                .orElseThrow(() ->
                        malformed(
                                parameter,
                                "known-" + parameter,
                                "It must be one of " + Arrays.toString(known) + "."));
    }

    private ListSort sortNamed(String text) {
        if (text.equals("current") && spaceId == null) {
            throw malformed("spaceId", "required", "It is required with sort=current.");
        }
        return ListSort.named(text)
                .orElseThrow(() ->
                        malformed(
                                "sort",
                                "known-sort",
                                "It must be one of: " + ListSort.codes() + "."));
    }

    private static UUID id(String parameter, String text) {
        return StrictUuid.parse(text)
                .orElseThrow(() -> malformed(parameter, "uuid", "It must be a UUID."));
    }

    private static ProblemException malformed(String parameter, String rule, String message) {
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST
                        .with("The query parameter `" + parameter + "` is invalid. " + message)
                        .because(parameter, rule, message));
    }
}
