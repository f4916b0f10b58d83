package com.rechain.dao.notification.webhook.chat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Writes a message as one section for an incoming webhook of Slack. */
public final class SlackFormat {
    /** Title and text share the 3,000 characters of a section with the link and the end. */
    private static final int MAX_TEXT = 1_200;

    private SlackFormat() {}

    public static String body(ChatMessage message) {
        String title = ChatText.line(message.title(), SlackFormat::escape, MAX_TEXT);
        List<String> lines =
                new ArrayList<>(List.of("<" + escape(message.link()) + "|" + title + ">"));
        if (!message.text().isEmpty()) {
            lines.add(ChatText.line(message.text(), SlackFormat::escape, MAX_TEXT));
        }
        ChatMessage.End end = message.end();
        if (end != null) {
            lines.add(end.label() + " " + date(end.at().truncatedTo(ChronoUnit.SECONDS)));
        }
        // Push notifications show the outer text.
        ObjectNode body =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("text", title)
                        .put("unfurl_links", false)
                        .put("unfurl_media", false);
        // Without verbatim, Slack finds mentions and links in plain words.
        body.putArray("blocks")
                .addObject()
                .put("type", "section")
                .putObject("text")
                .put("type", "mrkdwn")
                .put("verbatim", true)
                .put("text", String.join("\n", lines));
        return body.toString();
    }

    private static String date(Instant at) {
        return "<!date^" + at.getEpochSecond() + "^{date_long} {time}|" + at + ">";
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
