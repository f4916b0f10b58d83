package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.encoding.Digests;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The facts of a meeting's notice (invitation and agenda) that the public log records. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingNotice(
        String title,
        MeetingForm form,
        Instant startsAt,
        Instant endsAt,
        @Nullable String place,
        @Schema(description = "SHA-256 of how to join. Only members are told.")
                @Nullable String joiningHash,
        @Nullable Integer proxyLimit,
        boolean paper,
        List<NoticedItem> items) {

    /** An item of a notice. A heading has no hashes. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record NoticedItem(
            UUID id,
            String title,
            List<String> choices,
            @Nullable String textHash,
            @Nullable String rulesHash) {}

    /** The latest notice of a meeting, which must not be a draft. */
    public static MeetingNotice of(Meeting meeting) {
        MeetingDetails details = meeting.details();
        String joining = details.joining();
        return new MeetingNotice(
                details.title(),
                details.form(),
                details.startsAt(),
                Objects.requireNonNull(meeting.noticedEndsAt()),
                details.place(),
                joining == null ? null : Digests.sha256Hex(joining),
                details.proxyLimit(),
                details.paper(),
                meeting.items().stream()
                        .filter(MeetingItem::inNotice)
                        .map(MeetingNotice::item)
                        .toList());
    }

    private static NoticedItem item(MeetingItem item) {
        MeetingText text = item.firstText();
        MeetingRules voting = item.voting();
        return new NoticedItem(
                item.id(),
                text.title(),
                text.choices(),
                voting == null ? null : text.hash(),
                voting == null ? null : voting.rulesHash());
    }
}
