/** Lets notification-service check the state of comments and mutes before it mails about them. */
@NullMarked
package com.rechain.dao.proposal.comment.state;

import org.jspecify.annotations.NullMarked;
