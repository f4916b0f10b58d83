package com.rechain.dao.notification.webhook.chat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a message as one embed of Discord's "Execute Webhook". */
public final class DiscordFormat {
    private static final int MAX_TITLE = 256;
    private static final int MAX_TEXT = 2_000;
    private static final String MARKUP = "\\*_~`|<>[]";

    private DiscordFormat() {}

    /**
     * Rewrites the URL to use API version 10 and {@code wait=true}. Older versions give {@code
     * Retry-After} in milliseconds, and without waiting Discord does not report a lost message.
     */
    public static String url(String webhookUrl) {
        String[] parts = webhookUrl.split("\\?", 2);
        String versioned = parts[0].replaceFirst("/api(/v\\d)?/webhooks/", "/api/v10/webhooks/");
        Stream<String> others =
                Stream.of(parts)
                        .skip(1)
                        .flatMap(query -> Stream.of(query.split("&", -1)))
                        .filter(parameter -> !parameter.matches("(wait(=.*)?)?"));
        return Stream.concat(others, Stream.of("wait=true"))
                .collect(Collectors.joining("&", versioned + "?", ""));
    }

    public static String body(ChatMessage message) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.putObject("allowed_mentions").putArray("parse");
        ObjectNode embed = body.putArray("embeds").addObject();
        // Use the author line: unlike the title, it has no Markdown and so needs no escapes.
        embed.putObject("author")
                .put("name", ChatText.line(message.title(), MAX_TITLE))
                .put("url", message.link());
        String text = ChatText.line(message.text(), DiscordFormat::escape, MAX_TEXT);
        ChatMessage.End end = message.end();
        if (end != null) {
            text += "\n" + end.label() + " <t:" + end.at().getEpochSecond() + ":F>";
        }
        if (!text.isBlank()) {
            embed.put("description", text.strip());
        }
        return body.toString();
    }

    private static String escape(String character) {
        return MARKUP.contains(character) ? "\\" + character : character;
    }
}
