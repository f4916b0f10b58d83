package com.rechain.dao.voting.box;

import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.voting.box.kind.VoteKind;
import com.rechain.dao.voting.box.meeting.MeetingKind;
import com.rechain.dao.voting.box.token.TokenKind;

/** Chooses the kind of a vote. A meeting has no token votes: proposal-service refuses them. */
final class VoteKinds {
    private VoteKinds() {}

    static VoteKind of(Box box) {
        if (box.rules().token() != null) {
            return TokenKind.INSTANCE;
        }
        MeetingPart meeting = box.meeting();
        return meeting == null ? VoteKind.ORDINARY : new MeetingKind(meeting, box.rules());
    }
}
