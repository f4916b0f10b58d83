package com.rechain.dao.notification.mail.check;

import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.platform.domain.userservice.Contact;
import com.rechain.dao.platform.domain.userservice.MailInvitee;

/**
 * News of a vote that can be mailed to an invitee now.
 *
 * @param path the URL path that accepts the invitation and then opens the proposal
 */
public record InviteeVoteNews(
        NotificationEvent news, Contact reader, String path, MailInvitee invitee) {}
