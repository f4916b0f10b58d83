package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A general meeting with its agenda and history. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Meeting(
        UUID id,
        UUID spaceId,
        MeetingState state,
        MeetingDetails details,
        MeetingOfficers officers,
        List<MeetingItem> items,
        @Schema(description = "Its history from the notice on. Steps are only appended.")
                List<MeetingStep> steps,
        @Schema(description = "For the minutes.") String notes,
        @Nullable String cancelReason,
        @Schema(description = "The end that the notice has named.") @Nullable Instant noticedEndsAt,
        @Schema(description = "The decimals of the amounts in its rules.") int weightDecimals,
        @Nullable String weightUnit,
        @Schema(description = "Counts the changes, from 1.") long version,
        @Schema(description = "The last version that did more than open or decide a vote.")
                long textVersion,
        @Schema(description = "Null unless it is a copy.") @Nullable MeetingOrigin origin) {

    @JsonIgnore
    public boolean isRehearsal() {
        return origin != null && origin.kind() == MeetingOrigin.CopyKind.REHEARSAL;
    }

    /** The number of an item as the agenda shows it. */
    public String numberOf(MeetingItem item) {
        return Objects.requireNonNullElse(item.number(), Integer.toString(items.indexOf(item) + 1));
    }

    /** The notice (the meeting's invitation) as it was after the step with this index. */
    public MeetingNotice noticeAfter(int index) {
        return steps.stream()
                .skip(index + 1L)
                .flatMap(step -> Stream.ofNullable(step.correction()))
                .map(MeetingCorrection::before)
                .findFirst()
                .orElseGet(() -> MeetingNotice.of(this));
    }

    public Optional<MeetingItem> item(UUID itemId) {
        return items.stream().filter(item -> item.id().equals(itemId)).findFirst();
    }

    /** The item with this id, or the item that contains the amendment or vote with this id. */
    public Optional<MeetingItem> itemOf(UUID subjectId) {
        return items.stream().filter(item -> item.covers(subjectId)).findFirst();
    }

    public Optional<MeetingAmendment> amendment(UUID amendmentId) {
        return items.stream()
                .flatMap(item -> item.amendments().stream())
                .filter(amendment -> amendment.id().equals(amendmentId))
                .findFirst();
    }

    public Optional<MeetingVote> vote(UUID proposalId) {
        return items.stream()
                .flatMap(MeetingItem::allVotes)
                .filter(vote -> vote.proposalId().equals(proposalId))
                .findFirst();
    }

    /** The votes on items and amendments, in the order in which they were opened. */
    public List<MeetingVote> votes() {
        return items.stream()
                .flatMap(MeetingItem::allVotes)
                .sorted(Comparator.comparing(MeetingVote::openedAt))
                .toList();
    }

    /** The first step of this kind. */
    public Optional<MeetingStep> step(MeetingStep.StepKind kind) {
        return steps.stream().filter(step -> step.kind() == kind).findFirst();
    }

    /**
     * The texts that officers have written for the minutes. Empty notes of items and empty
     * declarations are left out.
     */
    public ObjectNode notesJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("notes", notes);
        ObjectNode ofItems = json.putObject("items");
        items.stream()
                .filter(item -> !item.note().isEmpty())
                .forEach(item -> ofItems.put(item.id().toString(), item.note()));
        ObjectNode ofVotes = json.putObject("declarations");
        votes().stream()
                .filter(vote -> !vote.declaration().isEmpty())
                .forEach(vote -> ofVotes.put(vote.proposalId().toString(), vote.declaration()));
        return json;
    }
}
