package com.rechain.dao.proposal.comment.discussion;

/** The kinds of action in the moderation log. */
public enum ModerationAction {
    COMMENT_HIDDEN,
    /** A hidden comment is shown again. */
    COMMENT_SHOWN,
    /** The text of another person's comment was removed from the discussion. */
    COMMENT_TAKEN_DOWN,
    /** The comment stays, and its reports are settled. */
    REPORTS_DISMISSED,
    DISCUSSION_CLOSED,
    DISCUSSION_OPENED,
    MEMBER_MUTED,
    MEMBER_UNMUTED,
    /** A file of the space was permanently removed. */
    FILE_REMOVED
}
