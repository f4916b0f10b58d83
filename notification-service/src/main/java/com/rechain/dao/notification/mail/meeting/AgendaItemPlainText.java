package com.rechain.dao.notification.mail.meeting;

import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.file.FileReferences;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.commonmark.node.Block;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/**
 * An agenda item's Markdown, converted to plain text for the meeting notice.
 *
 * @param isCut whether the text was truncated
 * @param documents the names of the attached files, even those after the cut. They are not linked,
 *     because a private file has no permanent URL
 */
public record AgendaItemPlainText(List<String> lines, boolean isCut, List<String> documents) {
    private static final Parser MARKDOWN = Parser.builder().build();

    /** The limit for all items together. Mail clients clip much longer mails. */
    private static final int MAX_CHARACTERS = 30_000;

    private static final int MAX_DOCUMENTS = 20;

    static Map<UUID, AgendaItemPlainText> ofAll(List<MeetingItem> items) {
        long withText = items.stream().filter(item -> !item.firstText().body().isEmpty()).count();
        int maxLength = MAX_CHARACTERS / (int) Math.max(1, withText);
        return items.stream()
                .collect(
                        Collectors.toMap(
                                MeetingItem::id, item -> of(item.firstText().body(), maxLength)));
    }

    /** Walks the tree without recursion, because quotes can be nested thousands deep. */
    public static AgendaItemPlainText of(String markdown, int maxLength) {
        StringBuilder text = new StringBuilder();
        List<String> documents = new ArrayList<>();
        Deque<Node> pending = new ArrayDeque<>(List.of(MARKDOWN.parse(markdown)));
        while (!pending.isEmpty()) {
            Node node = pending.pop();
            text.append(textOf(node));
            if (node instanceof Link link && isUploaded(link.getDestination())) {
                documents.add(
                        link.getFirstChild() instanceof Text first ? first.getLiteral() : "…");
            } else if (!(node instanceof Image)) {
                for (Node child = node.getLastChild(); child != null; child = child.getPrevious()) {
                    pending.push(child);
                }
            }
        }
        String whole = text.toString().strip();
        boolean isCut = whole.codePointCount(0, whole.length()) > maxLength;
        String shown =
                isCut ? whole.substring(0, whole.offsetByCodePoints(0, maxLength)) + "…" : whole;
        return new AgendaItemPlainText(
                shown.lines().map(String::strip).filter(line -> !line.isEmpty()).toList(),
                isCut,
                documents.stream().distinct().limit(MAX_DOCUMENTS).toList());
    }

    private static boolean isUploaded(String url) {
        return url.startsWith("/") && !FileReferences.in(url).isEmpty();
    }

    private static String textOf(Node node) {
        return switch (node) {
            case Text plain -> plain.getLiteral();
            case Code code -> code.getLiteral();
            case HtmlInline html -> html.getLiteral();
            case HtmlBlock html -> "\n" + html.getLiteral();
            case FencedCodeBlock code -> "\n" + code.getLiteral();
            case IndentedCodeBlock code -> "\n" + code.getLiteral();
            case ListItem item -> "\n" + markOf(item);
            case Paragraph first
                    when first.getParent() instanceof ListItem && first.getPrevious() == null ->
                    "";
            case Block _, SoftLineBreak _, HardLineBreak _ -> "\n";
            default -> "";
        };
    }

    /** The item's bullet or number. Numbers are kept, because a motion may refer to them. */
    private static String markOf(ListItem item) {
        if (!(item.getParent() instanceof OrderedList list)) {
            return "• ";
        }
        int number = list.getMarkerStartNumber();
        for (Node before = item.getPrevious(); before != null; before = before.getPrevious()) {
            number++;
        }
        return "(" + number + ") ";
    }
}
