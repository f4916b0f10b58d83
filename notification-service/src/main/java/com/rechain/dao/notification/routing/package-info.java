/**
 * Decides who is notified. {@code intake} has the event handlers, which notify a few people
 * directly. News for many people, such as the start of a vote, becomes an {@code announcement},
 * which is delivered page by page. {@code reminder} lets admins start one. {@code meeting} mails
 * all members and invitees of a space.
 */
@NullMarked
package com.rechain.dao.notification.routing;

import org.jspecify.annotations.NullMarked;
