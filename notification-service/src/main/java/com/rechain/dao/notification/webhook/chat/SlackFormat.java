package com.rechain.dao.notification.webhook.chat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.temporal.ChronoUnit;

/**
 * Writes a message for an incoming webhook of Slack. It uses rich text, because Slack's Markdown
 * has no escapes.
 */
public final class SlackFormat {
    private static final int MAX_TEXT = 1_200;

    private SlackFormat() {}

    public static String body(ChatMessage message) {
        // Push notifications show the outer text.
        ObjectNode body =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("text", ChatText.line(message.title(), SlackFormat::escape, MAX_TEXT))
                        .put("mrkdwn", false)
                        .put("unfurl_links", false)
                        .put("unfurl_media", false);
        ArrayNode sections = add(body.putArray("blocks"), "rich_text").putArray("elements");
        write(message, add(sections, "rich_text_section").putArray("elements"));
        return body.toString();
    }

    private static void write(ChatMessage message, ArrayNode parts) {
        add(parts, "link")
                .put("url", message.link())
                .put("text", ChatText.line(message.title(), MAX_TEXT));
        if (!message.text().isEmpty()) {
            add(parts, "text").put("text", "\n" + ChatText.line(message.text(), MAX_TEXT));
        }
        ChatMessage.End end = message.end();
        if (end != null) {
            add(parts, "text").put("text", "\n" + end.label() + " ");
            add(parts, "date")
                    .put("timestamp", end.at().getEpochSecond())
                    .put("format", "{date_long} {time}")
                    .put("fallback", end.at().truncatedTo(ChronoUnit.SECONDS).toString());
        }
    }

    private static ObjectNode add(ArrayNode elements, String type) {
        return elements.addObject().put("type", type);
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
