/**
 * Turns an event into a message for a chat, just before it is sent. {@code ChatMessages} words it
 * as plain text. {@code DiscordFormat} and {@code SlackFormat} escape and cut that text, so that a
 * title can neither ping people nor hide a link.
 */
@NullMarked
package com.rechain.dao.notification.webhook.chat;

import org.jspecify.annotations.NullMarked;
