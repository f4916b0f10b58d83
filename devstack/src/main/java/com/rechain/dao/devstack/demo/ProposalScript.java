package com.rechain.dao.devstack.demo;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A proposal of the demo. All fields are optional in the file, except {@code author}, {@code
 * title}, {@code body}, {@code system} and {@code lasts}.
 *
 * @param author the handle of the member who writes it
 * @param body Markdown, line by line. A picture is on a line of its own, with the file name of a
 *     {@link com.rechain.dao.devstack.demo.picture.Drawing} as its URL
 * @param rules overrides of the space's rules
 * @param startsIn time from now until the vote opens, ISO 8601; null if it opens at once
 * @param lasts time voting is open, ISO 8601
 * @param signatures how many members sign; null for as many as the space requires
 * @param outcome how the vote ends; null if it is still open when the demo is complete
 * @param veto stops the actions of a proposal that has succeeded; null for none
 */
public record ProposalScript(
        String author,
        String title,
        List<String> body,
        String system,
        List<String> choices,
        Map<String, Object> rules,
        List<String> labels,
        List<Map<String, Object>> actions,
        @Nullable String startsIn,
        String lasts,
        @Nullable Integer signatures,
        List<IdenticalBallots> ballots,
        @Nullable String outcome,
        @Nullable Veto veto,
        List<Comment> comments) {

    public ProposalScript {
        choices = SpaceScript.orEmpty(choices);
        rules = rules == null ? Map.of() : rules;
        labels = SpaceScript.orEmpty(labels);
        actions = SpaceScript.orEmpty(actions);
        ballots = SpaceScript.orEmpty(ballots);
        comments = SpaceScript.orEmpty(comments);
    }

    /**
     * A group of identical ballots, as in the vote files of {@code ./dao tally}.
     *
     * @param count how many members vote like this; 0 is the same as 1
     * @param by the voter's handle; null for any members
     * @param reason the reason given with the ballot
     */
    public record IdenticalBallots(
            Object choice, int count, @Nullable String by, @Nullable String reason) {}

    /** A guardian's reason to stop the actions. */
    public record Veto(String by, String reason) {}

    /** A comment with the answers to it. */
    public record Comment(String by, String text, List<Comment> answers) {
        public Comment {
            answers = SpaceScript.orEmpty(answers);
        }
    }

    /** Whether the vote ends while the demo is being created, because the demo shows its result. */
    public boolean endsSoon() {
        return outcome != null;
    }

    boolean hasPictures() {
        return DemoPictures.hasPictures(body);
    }

    Duration untilStart() {
        return startsIn == null ? Duration.ZERO : Duration.parse(startsIn);
    }

    Duration votingPeriod() {
        return Duration.parse(lasts);
    }
}
