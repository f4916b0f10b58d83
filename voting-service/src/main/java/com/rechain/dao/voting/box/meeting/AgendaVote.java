package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A vote of a meeting, with the item or the amendment that it decides. */
public record AgendaVote(MeetingVote vote, MeetingItem item, @Nullable MeetingAmendment amendment) {
    /** The votes of a meeting, in the order of their opening. */
    public static List<AgendaVote> allOf(Meeting meeting) {
        List<AgendaVote> all = new ArrayList<>();
        for (MeetingItem item : meeting.items()) {
            for (MeetingAmendment amendment : item.amendments()) {
                amendment.votes().forEach(vote -> all.add(new AgendaVote(vote, item, amendment)));
            }
            item.votes().forEach(vote -> all.add(new AgendaVote(vote, item, null)));
        }
        all.sort(Comparator.comparing(placed -> placed.vote().openedAt()));
        return all;
    }

    public UUID id() {
        return vote.proposalId();
    }

    public @Nullable UUID amendmentId() {
        return amendment == null ? null : amendment.id();
    }

    public UUID subjectId() {
        return amendment == null ? item.id() : amendment.id();
    }
}
