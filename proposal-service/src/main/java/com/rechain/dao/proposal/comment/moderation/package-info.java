/**
 * Moderation of discussions: members report comments; moderators hide them, close discussions and
 * mute members. Nothing is erased, and the public {@link
 * com.rechain.dao.proposal.comment.discussion.ModerationLog} records what moderators did.
 */
@NullMarked
package com.rechain.dao.proposal.comment.moderation;

import org.jspecify.annotations.NullMarked;
