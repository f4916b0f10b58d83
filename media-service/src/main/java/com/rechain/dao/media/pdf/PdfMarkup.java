package com.rechain.dao.media.pdf;

import com.rechain.dao.media.pdf.PdfRequest.Block;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Builds the XHTML of a document as a tree. No text is parsed, so none can become markup. */
final class PdfMarkup {
    private final Document page;
    private final boolean isRightToLeft;

    private PdfMarkup(Document page, boolean isRightToLeft) {
        this.page = page;
        this.isRightToLeft = isRightToLeft;
    }

    static Document of(PdfRequest request, String style) throws ParserConfigurationException {
        Document page =
                DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument();
        new PdfMarkup(page, isRightToLeft(request)).write(request, style);
        return page;
    }

    static boolean isRightToLeft(PdfRequest request) {
        return request.language().matches("(ar|fa|he|ur)(-.*)?");
    }

    private void write(PdfRequest request, String style) {
        Element html = add(page, "html");
        html.setAttribute("lang", request.language());
        Element head = add(html, "head");
        add(head, "title", request.title());
        Element subject = add(head, "meta");
        subject.setAttribute("name", "subject");
        subject.setAttribute("content", printable(request.title()));
        add(head, "style").setTextContent(style);
        Element body = add(html, "body");
        body.setAttribute("class", isRightToLeft ? "rtl" : "ltr");
        add(body, "div", request.title()).setAttribute("id", "foot");
        add(body, "h1", request.title());
        request.blocks()
                .forEach(block -> block(body, block).setAttribute("class", block.type().name()));
    }

    private Element block(Element body, Block block) {
        List<List<String>> rows = block.rowsOrNone();
        return switch (block.type()) {
            case CHAPTER -> add(body, "h2", block.textOrNone());
            case HEADING -> add(body, "h3", block.textOrNone());
            case PARAGRAPH -> paragraph(body, block.textOrNone());
            case EMPHASIS -> add(body, "p", block.textOrNone());
            case LIST -> {
                Element list = add(body, "ul");
                rows.forEach(row -> add(list, "li", String.join(" ", row)));
                yield list;
            }
            case FACTS, HASHES -> table(body, List.of(), rows);
            case TABLE ->
                    table(body, rows.stream().limit(1).toList(), rows.stream().skip(1).toList());
            case QR_CODE -> {
                Element codes = add(body, "div");
                rows.forEach(row -> qrCode(codes, row.getFirst(), row.getLast()));
                yield codes;
            }
            case SIGNATURES -> {
                Element lines = add(body, "div");
                rows.forEach(row -> add(lines, "p", String.join(" ", row)));
                yield lines;
            }
        };
    }

    /** A quoted text may be in another script than the document. Most of its letters decide. */
    private Element paragraph(Element body, String text) {
        Element paragraph = add(body, "p", text);
        int rightward = text.codePoints().map(PdfMarkup::direction).sum();
        if (rightward != 0) {
            paragraph.setAttribute("dir", rightward > 0 ? "ltr" : "rtl");
        }
        return paragraph;
    }

    private static int direction(int letter) {
        return switch (Character.getDirectionality(letter)) {
            case Character.DIRECTIONALITY_LEFT_TO_RIGHT -> 1;
            case Character.DIRECTIONALITY_RIGHT_TO_LEFT,
                    Character.DIRECTIONALITY_RIGHT_TO_LEFT_ARABIC ->
                    -1;
            default -> 0;
        };
    }

    private Element table(Element body, List<List<String>> head, List<List<String>> rows) {
        Element table = add(body, "table");
        head.forEach(names -> row(add(table, "thead"), names, true));
        Element content = add(table, "tbody");
        rows.forEach(cells -> row(content, cells, false));
        return table;
    }

    /** The typesetter puts columns from left to right in every language. */
    private void row(Element parent, List<String> cells, boolean isHead) {
        Element row = add(parent, "tr");
        for (int i = 0; i < cells.size(); i++) {
            int column = isRightToLeft ? cells.size() - 1 - i : i;
            Element cell = add(row, isHead || column == 0 ? "th" : "td", cells.get(column));
            cell.setAttribute("class", column == 0 ? "name" : "value");
            if (isHead || column == 0) {
                cell.setAttribute("scope", isHead ? "col" : "row");
            }
        }
    }

    private void qrCode(Element parent, String address, String caption) {
        add(parent, "p", caption);
        add(parent, "p", address).setAttribute("class", "address");
        Element picture = add(parent, "img");
        picture.setAttribute("src", QrPicture.dataUrl(address));
        picture.setAttribute("alt", printable(caption));
    }

    private Element add(Node parent, String name) {
        return (Element)
                parent.appendChild(page.createElementNS("http://www.w3.org/1999/xhtml", name));
    }

    private Element add(Node parent, String name, String text) {
        Element element = add(parent, name);
        element.setTextContent(printable(text));
        return element;
    }

    /**
     * Without the optional vowel marks of Arabic, which the typesetter puts between the letters.
     */
    private static String printable(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cs}\\uFFFE\\uFFFF]", " ")
                .replaceAll("[\\u064B-\\u0652]", "");
    }
}
