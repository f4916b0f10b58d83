package com.rechain.dao.proposal.meeting.plan;

import static com.rechain.dao.tally.meeting.MeetingRules.ofItem;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingRules;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.domain.weight.RuleAmounts;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.Motions;
import com.rechain.dao.proposal.proposal.lifecycle.kind.MemberWeights;
import com.rechain.dao.proposal.proposal.lifecycle.kind.RulesOutcome;
import com.rechain.dao.tally.rules.ChangeOfVote;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Fills in the voting rules of a meeting's agenda items: an item's own values come first, then the
 * meeting's quorum, then the space's defaults. Amounts of weight are converted if the space's
 * weight decimals differ from the meeting's.
 */
public final class RuleCompletion {

    private static final String QUORUM = "quorum";

    private final Meeting meeting;
    private final PublishingFacts space;
    private final ObjectNode defaults;
    private final boolean isRevision;

    public RuleCompletion(Meeting meeting, PublishingFacts space) {
        this(meeting, space, meeting.origin() != null);
    }

    /** {@code isRevision} is true for a copy or correction, whose rules may be complete already. */
    RuleCompletion(Meeting meeting, PublishingFacts space, boolean isRevision) {
        this.isRevision = isRevision;
        this.meeting = meeting;
        this.space = space;
        defaults =
                space.settings().settings().defaultRules() instanceof ObjectNode given
                        ? given.deepCopy()
                        : JsonNodeFactory.instance.objectNode();
        defaults.remove(List.of("ending", "visibility", "delegation"));
        if (meeting.state() != MeetingState.DRAFT) {
            defaults.remove(QUORUM);
        }
        ObjectNode quorum = meeting.details().quorum();
        if (quorum != null) {
            JsonNode rules = JsonNodeFactory.instance.objectNode().set(QUORUM, quorum);
            defaults.set(
                    QUORUM,
                    converted(rules, meeting.weightDecimals(), space.scale().decimals())
                            .get(QUORUM));
        }
    }

    /** The quorum of the meeting, in the space's current decimals. */
    @Nullable ObjectNode quorum() {
        return defaults.get(QUORUM) instanceof ObjectNode quorum ? quorum : null;
    }

    /** The items of a draft with complete rules, in the space's current decimals. */
    List<MeetingItem> forNotice() {
        return completeAll(space.scale().decimals());
    }

    /**
     * The items of a correction with complete rules. Their amounts are in the decimals of the
     * notice.
     */
    List<MeetingItem> forCorrection() {
        return completeAll(meeting.weightDecimals());
    }

    private List<MeetingItem> completeAll(int toDecimals) {
        List<MeetingItem> items = meeting.items();
        int fromDecimals = meeting.weightDecimals();
        return IntStream.range(0, items.size())
                .mapToObj(
                        i -> complete(items.get(i), "items[" + i + "].", fromDecimals, toDecimals))
                .toList();
    }

    /**
     * Removes the values that the meeting has set from an item's complete rules, so that a copy or
     * a correction can set them anew.
     */
    static JsonNode withoutMeetingRules(JsonNode rules, @Nullable ObjectNode quorumOfMeeting) {
        if (!(rules instanceof ObjectNode complete)) {
            return rules;
        }
        ObjectNode own =
                complete.deepCopy()
                        .remove(
                                List.of(
                                        "visibility",
                                        "inviteesEligible",
                                        "paper",
                                        "ending",
                                        "delegation"));
        return quorumOfMeeting != null && quorumOfMeeting.equals(own.get(QUORUM))
                ? own.without(QUORUM)
                : own;
    }

    /** A new item with complete rules, in the decimals of the notice. */
    public MeetingItem afterNotice(MeetingItem item) {
        return complete(item, "", space.scale().decimals(), meeting.weightDecimals());
    }

    private MeetingItem complete(MeetingItem item, String path, int fromDecimals, int toDecimals) {
        MeetingRules chosen = item.voting();
        if (chosen == null) {
            return item;
        }
        Rules rules =
                switch (MemberWeights.completeRules(
                        Motions.wording(item.text(), chosen),
                        fromDecimals,
                        inheritedBy(chosen),
                        space.scale())) {
                    case RulesOutcome.Complete(Rules complete) ->
                            withMeetingRules(complete, toDecimals);
                    case RulesOutcome.Refused(Problem problem) ->
                            throw new ProblemException(
                                    problem.because(
                                            MeetingRefusals.within(path, problem.errors())));
                };
        if (rules.isSecret() && !rules.oneMemberOneVote()) {
            MemberWeights.tooHeavyForSecret(space).ifPresent(MeetingRefusals::refuse);
        }
        return new MeetingItem(
                item.id(),
                item.text(),
                null,
                Motions.frozen(rules),
                item.inNotice(),
                "",
                List.of(),
                List.of(),
                item.number(),
                item.excluded(),
                item.withdrawn());
    }

    private JsonNode inheritedBy(MeetingRules chosen) {
        ObjectNode inherited = defaults.deepCopy();
        // Complete rules omit disabled features, and a newer default must not enable them.
        if (isRevision && chosen.rules().has("system")) {
            inherited.retain(QUORUM);
        }
        // The quorum of an optimistic vote counts objections, so the meeting's cannot replace it.
        return chosen.system().equals(SystemName.OPTIMISTIC.code())
                ? inherited.without(QUORUM)
                : inherited;
    }

    private Rules withMeetingRules(Rules rules, int decimals) {
        Integer limit = meeting.details().proxyLimit();
        ObjectNode json = rules.toJson();
        json.putObject("delegation").put("depth", limit != null && limit == 0 ? "0" : "1");
        json.remove("ending");
        // The chair ends a vote at any moment, so ballots cannot be locked in its last minutes.
        if (rules.changeOfVote() == ChangeOfVote.UNTIL_LAST) {
            json.put("changeOfVote", ChangeOfVote.UNTIL_CLOSE.code()).remove("finalMinutes");
        }
        Rules scaled =
                Rules.parse(converted(json, space.scale().decimals(), decimals)).orElseThrow();
        return ofItem(scaled, meeting.details().paper(), limit == null ? 0 : limit);
    }

    private static JsonNode converted(JsonNode rules, int from, int to) {
        return switch (RuleAmounts.inRules(rules).convert(from, to)) {
            case RuleAmounts.Conversion.Converted(JsonNode json) -> json;
            case RuleAmounts.Conversion.Unfit(String field) ->
                    throw ProposalProblem.WEIGHTS_DO_NOT_FIT.exception(
                            "`"
                                    + field
                                    + "`: the decimals of the space have changed, and cannot hold this amount.");
        };
    }
}
