/** Closed discussions and muted members, and the public moderation log of a space. */
@NullMarked
package com.rechain.dao.proposal.comment.discussion;

import org.jspecify.annotations.NullMarked;
