/**
 * Turns an event into a chat message, just before it is sent. {@code ChatMessages} builds it as
 * plain text. {@code DiscordFormat} and {@code SlackFormat} escape and truncate that text, so that
 * a title can neither ping people nor hide a link.
 */
@NullMarked
package com.rechain.dao.notification.webhook.chat;

import org.jspecify.annotations.NullMarked;
