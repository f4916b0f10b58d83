package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An item on a meeting's agenda: a motion, an election or a heading. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingItem(
        UUID id,
        MeetingText text,
        @Schema(description = "The text before the first adopted amendment, if there is one.")
                @Nullable MeetingText original,
        @Schema(description = "Null for a heading.") @Nullable MeetingRules voting,
        @Schema(description = "False if it was added after the notice.") boolean inNotice,
        @Schema(description = "For the minutes.") String note,
        List<MeetingAmendment> amendments,
        List<MeetingVote> votes,
        @Schema(description = "Its number on the agenda, such as 2a. Null: its position.")
                @Nullable String number,
        @Schema(description = "The members whom the notice bars from voting on it.")
                List<UUID> excluded,
        @Schema(description = "The candidates who have withdrawn.") List<String> withdrawn) {

    /** Fills in defaults for the fields that older releases did not store. */
    public MeetingItem {
        excluded = Objects.requireNonNullElse(excluded, List.of());
        withdrawn = Objects.requireNonNullElse(withdrawn, List.of());
    }

    /** The members who are barred from its next vote, unless the chair names others. */
    public List<UUID> nextExcluded() {
        return votes.reversed().stream()
                .filter(vote -> !vote.countsForNothing() || !vote.excluded().isEmpty())
                .findFirst()
                .map(MeetingVote::excluded)
                .orElse(excluded);
    }

    /** The item's text before any amendment. */
    public MeetingText firstText() {
        return original == null ? text : original;
    }

    /** The votes on its amendments, and then its own. */
    public Stream<MeetingVote> allVotes() {
        return Stream.concat(
                amendments.stream().flatMap(amendment -> amendment.votes().stream()),
                votes.stream());
    }

    /** Whether this is the id of the item, or of one of its amendments or votes. */
    public boolean covers(UUID subjectId) {
        return id.equals(subjectId)
                || amendments.stream().anyMatch(amendment -> amendment.id().equals(subjectId))
                || allVotes().anyMatch(vote -> vote.proposalId().equals(subjectId));
    }

    public MeetingItem amendedTo(MeetingText updated) {
        return new MeetingItem(
                id,
                updated,
                firstText(),
                voting,
                inNotice,
                note,
                amendments,
                votes,
                number,
                excluded,
                withdrawn);
    }

    public MeetingItem withNote(String updated) {
        return with(updated, amendments, votes, withdrawn);
    }

    public MeetingItem withAmendments(List<MeetingAmendment> updated) {
        return with(note, updated, votes, withdrawn);
    }

    public MeetingItem withVotes(List<MeetingVote> updated) {
        return with(note, amendments, updated, withdrawn);
    }

    /** The item after these candidates have withdrawn too. */
    public MeetingItem withWithdrawn(List<String> names) {
        List<String> all = Stream.concat(withdrawn.stream(), names.stream()).distinct().toList();
        return with(note, amendments, votes, all);
    }

    private MeetingItem with(
            String note,
            List<MeetingAmendment> amendments,
            List<MeetingVote> votes,
            List<String> withdrawn) {
        return new MeetingItem(
                id,
                text,
                original,
                voting,
                inNotice,
                note,
                amendments,
                votes,
                number,
                excluded,
                withdrawn);
    }
}
