/**
 * Links in mails. {@link com.rechain.dao.user.identity.link.MailLinks} stores a link and requests
 * its mail in one transaction. {@link com.rechain.dao.user.identity.link.page} describes a link to
 * the web app without using it. The button on the page runs the {@link
 * com.rechain.dao.user.identity.link.action.LinkAction} for the link's kind, which other features
 * implement.
 */
@NullMarked
package com.rechain.dao.user.identity.link;

import org.jspecify.annotations.NullMarked;
