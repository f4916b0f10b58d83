package com.rechain.dao.media.pdf;

import static com.rechain.dao.media.pdf.Xhtml.add;
import static com.rechain.dao.media.pdf.Xhtml.div;
import static com.rechain.dao.media.pdf.Xhtml.image;

import com.rechain.dao.media.pdf.PdfRequest.Block;
import com.rechain.dao.media.pdf.PdfRequest.Type;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** Converts a {@link PdfRequest} to the XHTML from which the PDF is rendered. */
final class PdfMarkup {
    /** The URL of a picture is this scheme, a colon and its key. */
    static final String PICTURE_SCHEME = "picture";

    private final PdfRequest request;
    private final Set<String> pictures;

    private PdfMarkup(PdfRequest request, Set<String> pictures) {
        this.request = request;
        this.pictures = pictures;
    }

    /**
     * @param pictures the keys of the pictures that can be shown
     */
    static Document of(PdfRequest request, Set<String> pictures, String style)
            throws ParserConfigurationException {
        Document page =
                DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument();
        new PdfMarkup(request, pictures).write(add(page, "html"), style);
        return page;
    }

    private void write(Element html, String style) {
        html.setAttribute("lang", request.language());
        Element head = add(html, "head");
        add(head, "title", request.title());
        Element subject = add(head, "meta");
        subject.setAttribute("name", "subject");
        subject.setAttribute("content", Xhtml.printable(request.title()));
        add(head, "style").setTextContent(style);
        Element body = add(html, "body");
        body.setAttribute("class", request.runsRightToLeft() ? "rtl" : "ltr");
        addHeadline(body, "div", request.title()).setAttribute("id", "foot");
        addHeadline(body, "h1", request.title());
        List<Block> blocks = request.blocks();
        for (int start = 0, end = 1; start < blocks.size(); end++) {
            if (end == blocks.size() || !blocks.get(end).staysWithPrevious()) {
                group(body, blocks.subList(start, end));
                start = end;
            }
        }
    }

    /** Adds blocks that must stay together on one page. */
    private void group(Element body, List<Block> blocks) {
        Element group = blocks.size() == 1 ? body : div(body, "together");
        Element parent = group;
        for (Block block : blocks) {
            if (block.type() == Type.PROFILE) {
                parent = addProfile(group, block);
            }
            block(parent, block)
                    .setAttribute("class", block.type().name() + (block.isSmall() ? " small" : ""));
        }
    }

    private Element block(Element parent, Block block) {
        List<List<String>> rows = block.rowsOrNone();
        String text = block.textOrNone();
        return switch (block.type()) {
            case CHAPTER, SECTION -> addHeadline(parent, "h2", text);
            case HEADING -> add(parent, "h3", text);
            case SUBHEADING, PROFILE -> add(parent, "h4", text);
            case PARAGRAPH -> add(parent, "p", text);
            case EMPHASIS -> addHeadline(parent, "p", text);
            case LIST -> addItems(add(parent, "ul"), rows);
            case FACTS, HASHES -> TableMarkup.facts(parent, rows, request.runsRightToLeft());
            case TABLE -> TableMarkup.table(parent, rows, request.runsRightToLeft());
            case PICTURE -> figure(add(parent, "div"), block);
            case QR_CODE -> addQrCodes(add(parent, "div"), rows);
            case SIGNATURES -> addSignatureLines(add(parent, "div"), rows);
        };
    }

    /** Adds a headline. In Arabic it stays right-to-left, even with long Latin names. */
    private Element addHeadline(Element parent, String name, String text) {
        Element element = add(parent, name, text);
        if (request.runsRightToLeft() && Xhtml.hasRightToLeft(text)) {
            element.setAttribute("dir", "rtl");
        }
        return element;
    }

    private static Element addItems(Element list, List<List<String>> rows) {
        // Removes dir, which would move an item's bullet to the other side.
        rows.forEach(row -> add(list, "li", String.join(" ", row)).removeAttribute("dir"));
        return list;
    }

    private static Element addSignatureLines(Element lines, List<List<String>> rows) {
        for (List<String> row : rows) {
            Element line = div(lines, rows.size() == 4 ? "line quarter" : "line");
            row.forEach(text -> add(line, "p", text));
        }
        div(lines, "clear");
        return lines;
    }

    /** Adds a portrait, and returns the container for the blocks beside it. */
    private Element addProfile(Element parent, Block block) {
        Element row = div(parent, "person together");
        boolean hasPortrait = picture(div(row, "aside"), block, PrintSize.PORTRAIT).isPresent();
        return div(row, hasPortrait ? "beside" : "");
    }

    private Element figure(Element figure, Block block) {
        if (picture(figure, block, PrintSize.FIGURE).isEmpty()) {
            add(figure, "p", block.textOrNone());
        }
        return figure;
    }

    private Optional<Element> picture(Element parent, Block block, PrintSize box) {
        return Optional.ofNullable(block.picture())
                .filter(pictures::contains)
                .flatMap(box::fit)
                .map(size -> {
                    Element image =
                            image(
                                    parent,
                                    PICTURE_SCHEME + ":" + block.picture(),
                                    block.textOrNone());
                    image.setAttribute(
                            "style",
                            String.format(
                                    Locale.ROOT,
                                    "width: %.2fmm; height: %.2fmm",
                                    size.width(),
                                    size.height()));
                    return image;
                });
    }

    private static Element addQrCodes(Element codes, List<List<String>> rows) {
        for (List<String> row : rows) {
            image(div(codes, "aside"), QrPicture.dataUrl(row.getFirst()), row.getLast());
            Element beside = div(codes, "beside");
            add(beside, "p", row.getLast());
            add(beside, "p", row.getFirst()).setAttribute("class", "address");
        }
        return codes;
    }
}
