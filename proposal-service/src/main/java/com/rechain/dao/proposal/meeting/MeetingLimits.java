package com.rechain.dao.proposal.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingStep.StepKind;
import com.rechain.dao.platform.domain.meeting.MeetingText;
import com.rechain.dao.proposal.ProposalProblem;
import java.util.List;
import java.util.stream.Stream;

/**
 * Maximum sizes of a meeting, needed because every client loads all of it. Members have lower
 * limits than officers, so that they cannot fill the meeting before it begins.
 */
public final class MeetingLimits {

    public static final int ITEMS = 50;
    public static final int TELLERS = 20;
    public static final int VOTES = 200;
    public static final int AMENDMENTS_OF_A_MEMBER = 10;
    public static final int MEETINGS_A_DAY = 20;

    public static final int EXCLUDED_MEMBERS = 200;

    /** The limit for corrections, and separately for addenda. Each is mailed to all members. */
    public static final int CORRECTIONS_OR_ADDENDA = 10;

    /** Limited because each end and each resumption adds a step to the meeting. */
    public static final int RESUMPTIONS = 50;

    private MeetingLimits() {}

    /** Limits on amendments and characters. They rise from the notice to members to officers. */
    public enum AgendaSizeLimit {
        NOTICE(0, 300_000),
        MEMBERS(100, 600_000),
        OFFICERS(150, 1_000_000);

        private final int amendments;
        private final int characters;

        AgendaSizeLimit(int amendments, int characters) {
            this.amendments = amendments;
            this.characters = characters;
        }

        public void require(List<MeetingItem> items) {
            List<MeetingText> amended =
                    items.stream()
                            .flatMap(item -> item.amendments().stream())
                            .map(MeetingAmendment::text)
                            .toList();
            requireAtMost(ITEMS, items.size(), "items");
            requireAtMost(amendments, amended.size(), "amendments");
            requireAtMost(
                    characters,
                    Stream.concat(items.stream().map(MeetingItem::firstText), amended.stream())
                            .mapToInt(text ->
                                    text.body().length() + String.join("", text.choices()).length())
                            .sum(),
                    "characters");
        }
    }

    /** Refuses if one more step of this kind would exceed the limit. */
    public static void requireStepWithinLimit(
            Meeting meeting, StepKind kind, int max, String limitName) {
        long taken = meeting.steps().stream().filter(step -> step.kind() == kind).count();
        requireAtMost(max, (int) taken + 1, limitName);
    }

    public static void requireAtMost(int max, int count, String limitName) {
        if (count > max) {
            MeetingRefusals.refuse(
                    ProposalProblem.MEETING_FULL
                            .with(
                                    "The meeting would have %d %s, and at most %d are allowed."
                                            .formatted(count, limitName, max))
                            .and("limit", limitName)
                            .and("most", max));
        }
    }
}
