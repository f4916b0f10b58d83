package com.rechain.dao.e2e.simulation.act;

import com.rechain.dao.e2e.simulation.model.Name;
import java.util.EnumSet;
import java.util.Set;

/** What a person can do. {@link Step} has the person, another member, and a number. */
public enum Act {
    JOIN(By.ANYONE),
    ACCEPT(By.ANYONE),
    /** The desk lets an invitee in, who can still accept later. */
    TAKE_IN(By.OFFICER),
    LEAVE(By.ANYONE),
    /** An odd number delegates for the draft alone. */
    DELEGATE(By.ANYONE),
    END_DELEGATION(By.ANYONE),

    COME(By.ANYONE),
    GO(By.ANYONE),
    GIVE_PROXY(By.ANYONE),
    END_OWN_PROXY(By.ANYONE),
    CHECK_IN(By.OFFICER),
    CHECK_OUT(By.OFFICER),
    /** The number is that of the holder's name. */
    ENTER_PROXY(By.OFFICER),
    CONFIRM_PROXY(By.OFFICER),
    END_PROXY(By.OFFICER),
    /** Takes back the last entry about a member. */
    UNDO(By.OFFICER),
    /** The same between votes. Where the desk asks for a second officer, the chair confirms. */
    UNDO_BY_TWO(By.OFFICER),

    /** The number is that of the item. Naming another member excludes them. */
    OPEN(By.CHAIR),
    REPEAT(By.CHAIR),
    SECOND_ROUND(By.CHAIR),
    /** The number is that of the question. */
    DRAFT(By.CHAIR),
    PUBLISH(By.CHAIR),
    /** The number stands for the choice. */
    VOTE(By.ANYONE),
    /** A holder casts a separate ballot for a giver. */
    VOTE_FOR(By.ANYONE),
    WITHDRAW_CANDIDATE(By.CHAIR),
    CLOSE(By.CHAIR),
    CANCEL(By.CHAIR),

    AMEND(By.ANYONE),
    /** The number is that of the amendment. */
    ADMIT(By.CHAIR),
    REFUSE(By.CHAIR),
    ADOPT(By.CHAIR),
    OPEN_AMENDMENT(By.CHAIR),

    /** With an odd number, these edit the text as the person has last seen it. */
    REWORD(By.ANYONE),
    WRITE_NOTES(By.LEADER),
    CORRECT(By.CHAIR),
    POSTPONE(By.CHAIR),
    EDIT_DRAFT(By.CHAIR),

    END(By.LEADER),
    RESUME(By.LEADER),
    FINISH(By.LEADER),
    CALL_OFF(By.CHAIR),
    /** Holds a vote in a rehearsal, which changes nothing. */
    REHEARSE(By.LEADER),
    /** A copy, a copy with proxies, or the second meeting. Later steps happen in it. */
    COPY(By.CHAIR);

    /** Who may do it. */
    private enum By {
        CHAIR(Name.OLGA),
        LEADER(Name.SAM),
        OFFICER(Name.TESS),
        ANYONE(Name.JO);

        private final Name last;

        By(Name last) {
            this.last = last;
        }
    }

    private final By by;

    Act(By by) {
        this.by = by;
    }

    public Set<Name> allowed() {
        return EnumSet.range(Name.OLGA, by.last);
    }

    /**
     * Whether two can be sent at once. Steps are about the last draft, meeting or entry, so these
     * must not make another while one is looked up.
     */
    public boolean goesWith(Act other) {
        return allows(other) && other.allows(this);
    }

    private boolean allows(Act other) {
        return switch (this) {
            case DRAFT, COPY, UNDO_BY_TWO -> false;
            case UNDO -> !EnumSet.range(COME, UNDO).contains(other);
            default -> true;
        };
    }

    boolean isEdit() {
        return EnumSet.range(REWORD, EDIT_DRAFT).contains(this);
    }

    Deed perform(Turn turn) {
        return switch (this) {
            case JOIN -> MemberActs.join(turn);
            case ACCEPT -> MemberActs.accept(turn);
            case TAKE_IN -> MemberActs.takeIn(turn);
            case LEAVE -> MemberActs.leave(turn);
            case DELEGATE -> MemberActs.delegate(turn);
            case END_DELEGATION -> MemberActs.endDelegation(turn);
            case COME -> DeskActs.come(turn);
            case GO -> DeskActs.go(turn);
            case GIVE_PROXY -> DeskActs.giveProxy(turn);
            case END_OWN_PROXY -> DeskActs.endOwnProxy(turn);
            case CHECK_IN -> DeskActs.checkIn(turn);
            case CHECK_OUT -> DeskActs.checkOut(turn);
            case ENTER_PROXY -> DeskActs.enterProxy(turn);
            case CONFIRM_PROXY -> DeskActs.confirmProxy(turn);
            case END_PROXY -> DeskActs.endProxy(turn);
            case UNDO, UNDO_BY_TWO -> DeskActs.undo(turn);
            case OPEN -> OpeningActs.open(turn, "FIRST");
            case REPEAT -> OpeningActs.open(turn, "AGAIN");
            case SECOND_ROUND -> OpeningActs.open(turn, "SECOND_ROUND");
            case OPEN_AMENDMENT -> OpeningActs.openAmendment(turn);
            case DRAFT -> OpeningActs.draft(turn);
            case PUBLISH -> OpeningActs.publish(turn);
            case VOTE -> VoteActs.vote(turn);
            case VOTE_FOR -> VoteActs.voteFor(turn);
            case WITHDRAW_CANDIDATE -> VoteActs.withdraw(turn);
            case CLOSE -> VoteActs.close(turn);
            case CANCEL -> VoteActs.cancel(turn);
            case AMEND -> TextActs.amend(turn);
            case ADMIT, REFUSE, ADOPT -> TextActs.decide(turn);
            case REWORD -> TextActs.reword(turn);
            case WRITE_NOTES -> TextActs.writeNotes(turn);
            case CORRECT, POSTPONE -> TextActs.correct(turn);
            case EDIT_DRAFT -> TextActs.editDraft(turn);
            case END -> MeetingActs.end(turn);
            case RESUME -> MeetingActs.resume(turn);
            case FINISH -> MeetingActs.finish(turn);
            case CALL_OFF -> MeetingActs.callOff(turn);
            case REHEARSE -> MeetingActs.rehearse(turn);
            case COPY -> MeetingActs.copy(turn);
        };
    }
}
