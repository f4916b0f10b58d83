package com.rechain.dao.user.spaces.core.template;

import com.rechain.dao.user.spaces.core.kind.SpaceKind;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A template for new spaces in API responses, with each setting explained in a sentence. */
@Schema(name = "SpaceTemplateView")
record TemplateView(
        @Schema(description = "Send it as template when you create a space.") SpaceTemplate id,
        @Schema(examples = "Association") String name,
        @Schema(examples = "A club or society whose members have one vote each.") String summary,
        Joining joining,
        @Schema(examples = "604800") long durationSeconds,
        @Schema(description = "The defaultRules of the space's settings.")
                Map<String, Object> defaultRules,
        @Schema(description = "Each choice in a sentence.") List<Choice> choices,
        @Schema(description = "False for TOKEN_COMMUNITY if the operator has named no chain.")
                boolean offered) {

    /** What a choice is about. */
    enum Topic {
        JOINING,
        QUORUM,
        MAJORITY,
        DURATION,
        DELEGATION,
        TIME_ZONE
    }

    /** One setting of a template, explained in a sentence. */
    @Schema(name = "SpaceTemplateChoice")
    record Choice(
            Topic about,
            @Schema(examples = "People ask to join, and an owner or admin admits them.")
                    String sentence) {}

    static TemplateView of(SpaceTemplate template, Predicate<SpaceKind> isAvailable) {
        TemplateDefaults terms = template.terms();
        return new TemplateView(
                template,
                template.title(),
                template.summary(),
                terms.joining(),
                terms.duration().toSeconds(),
                terms.rules(),
                List.of(
                        new Choice(Topic.JOINING, joining(terms.joining())),
                        new Choice(Topic.QUORUM, quorum(terms.quorum())),
                        new Choice(
                                Topic.MAJORITY,
                                "A proposal passes with more votes for than against."),
                        new Choice(
                                Topic.DURATION,
                                "A vote lasts %d days, unless its author chooses another end."
                                        .formatted(terms.days())),
                        new Choice(Topic.DELEGATION, delegating(terms.delegating())),
                        new Choice(
                                Topic.TIME_ZONE,
                                "Votes end by the clock of your own time zone, unless you name another.")),
                isAvailable.test(template.kind()));
    }

    private static String joining(Joining joining) {
        return switch (joining) {
            case OPEN -> "Everyone who finds the space can join at once.";
            case REQUEST -> "People ask to join, and an owner or admin admits them.";
            case INVITATION -> "Only people who were invited can join.";
        };
    }

    private static String quorum(TemplateDefaults.Quorum quorum) {
        return "A vote counts only if at least %d %% of %s take part."
                .formatted(quorum.percent(), quorum.countsMembers() ? "the members" : "all votes");
    }

    private static String delegating(TemplateDefaults.DelegationDepth delegating) {
        return switch (delegating) {
            case NEVER -> "Everyone votes in person.";
            case ONCE -> "Members can let another member vote for them.";
            case REPEATEDLY ->
                    "Members can let another member vote for them, who can pass these votes on.";
        };
    }
}
