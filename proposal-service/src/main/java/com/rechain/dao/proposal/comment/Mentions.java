package com.rechain.dao.proposal.comment;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.commonmark.node.Emphasis;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/**
 * Finds the mentions in a comment's visible text, such as {@code @anna}. Code, links, images, URLs
 * and mail addresses are ignored.
 */
public final class Mentions {
    private static final int MAX_MENTIONS = 20;
    private static final Parser MARKDOWN = Parser.builder().build();
    // URLs, with or without a scheme, and the domains of mail addresses.
    private static final Pattern URL_OR_MAIL_DOMAIN =
            Pattern.compile(
                    "(?i)(?:(?:https?|ftp)://|www\\.|[a-z0-9]\\.[a-z]{2,24}/)[^\\s<]*"
                            + "|(?<=[\\p{L}\\p{N}.+-])@[a-z0-9-]+\\.[a-z]{2}");
    // Word characters. Scripts such as Chinese and Arabic may touch a mention without a space.
    private static final String WORD = "\\p{IsLatin}\\p{IsGreek}\\p{IsCyrillic}\\p{N}_@";
    private static final Pattern MENTION =
            Pattern.compile("(?<![" + WORD + "])@([A-Za-z0-9_-]{3,32})(?![" + WORD + "\\p{M}-])");

    private Mentions() {}

    /** The mentioned handles, in lower case and distinct. They may not belong to any account. */
    public static List<String> in(String markdown) {
        if (markdown.indexOf('@') < 0) {
            return List.of();
        }
        // Replace each URL with "@ ", so that the text just before it cannot match as a mention.
        return MENTION.matcher(URL_OR_MAIL_DOMAIN.matcher(prose(markdown)).replaceAll("@ "))
                .results()
                .map(mention -> mention.group(1).toLowerCase(Locale.ROOT))
                .distinct()
                .limit(MAX_MENTIONS)
                .toList();
    }

    /** The text without markup. Avoids recursion, because quotes can be nested thousands deep. */
    private static String prose(String markdown) {
        StringBuilder prose = new StringBuilder();
        Deque<Node> pending = new ArrayDeque<>(List.of(MARKDOWN.parse(markdown)));
        while (!pending.isEmpty()) {
            Node node = pending.pop();
            prose.append(textOf(node));
            if (!(node instanceof Link || node instanceof Image)) {
                for (Node child = node.getLastChild(); child != null; child = child.getPrevious()) {
                    pending.push(child);
                }
            }
        }
        return prose.toString();
    }

    private static String textOf(Node node) {
        return switch (node) {
            case Text text -> text.getLiteral();
            // The web app shows HTML as it was typed.
            case HtmlInline html -> html.getLiteral();
            case HtmlBlock html -> " " + html.getLiteral();
            case Emphasis _, StrongEmphasis _ -> "";
            default -> " ";
        };
    }
}
