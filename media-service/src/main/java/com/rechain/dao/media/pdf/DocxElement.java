package com.rechain.dao.media.pdf;

import java.io.OutputStream;
import java.text.Bidi;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** An XML element in a DOCX part. Text is never parsed, so it cannot inject markup or fields. */
record DocxElement(Element element) {
    static final String SCHEMAS = "http://schemas.openxmlformats.org/";
    static final String RELATIONSHIPS = SCHEMAS + "officeDocument/2006/relationships";
    static final String PICTURE = SCHEMAS + "drawingml/2006/picture";

    private static final Map<String, String> NAMESPACES =
            Map.of(
                    "", SCHEMAS + "package/2006/relationships",
                    "w", SCHEMAS + "wordprocessingml/2006/main",
                    "r", RELATIONSHIPS,
                    "wp", SCHEMAS + "drawingml/2006/wordprocessingDrawing",
                    "a", SCHEMAS + "drawingml/2006/main",
                    "pic", PICTURE,
                    "cp", SCHEMAS + "package/2006/metadata/core-properties",
                    "dc", "http://purl.org/dc/elements/1.1/",
                    "xml", XMLConstants.XML_NS_URI);

    private static final int SMALL_HALF_POINTS = 16;
    private static final Pattern NOT_IN_XML = Pattern.compile("[\\p{Cc}\\p{Cs}\\uFFFE\\uFFFF]");

    /** Bidi isolates, which Word shows as boxes. Runs carry the direction instead. */
    private static final Pattern ISOLATES = Pattern.compile("[\\u2066-\\u2069]");

    static DocxElement root(String name) throws ParserConfigurationException {
        Document part =
                DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument();
        part.appendChild(part.createElementNS(namespaceOf(name), name));
        return new DocxElement(part.getDocumentElement());
    }

    /**
     * Appends an element, and returns it.
     *
     * @param attributes alternating names and values
     */
    DocxElement add(String name, Object... attributes) {
        Element child = element.getOwnerDocument().createElementNS(namespaceOf(name), name);
        for (int i = 0; i < attributes.length; i += 2) {
            String attribute = attributes[i].toString();
            @Nullable String namespace = attribute.contains(":") ? namespaceOf(attribute) : null;
            child.setAttributeNS(namespace, attribute, clean(attributes[i + 1].toString()));
        }
        element.appendChild(child);
        return new DocxElement(child);
    }

    void addIf(boolean isWanted, String name, Object... attributes) {
        if (isWanted) {
            add(name, attributes);
        }
    }

    void setText(String text) {
        element.setTextContent(clean(text));
    }

    /** Appends a text to a paragraph, as one run for each change of direction. */
    void addRuns(String text, boolean isRightToLeft, boolean isSmall) {
        Bidi runs =
                new Bidi(
                        NOT_IN_XML.matcher(text).replaceAll(" "),
                        isRightToLeft
                                ? Bidi.DIRECTION_RIGHT_TO_LEFT
                                : Bidi.DIRECTION_LEFT_TO_RIGHT);
        for (int i = 0; !text.isEmpty() && i < runs.getRunCount(); i++) {
            DocxElement run = add("w:r");
            DocxElement properties = run.add("w:rPr");
            properties.addIf(isSmall, "w:sz", "w:val", SMALL_HALF_POINTS);
            properties.addIf(isSmall, "w:szCs", "w:val", SMALL_HALF_POINTS);
            properties.addIf(runs.getRunLevel(i) % 2 == 1, "w:rtl");
            run.add("w:t", "xml:space", "preserve")
                    .setText(text.substring(runs.getRunStart(i), runs.getRunLimit(i)));
        }
    }

    /** Writes the whole XML document that this element belongs to. */
    void write(OutputStream output) throws TransformerException {
        TransformerFactory.newDefaultInstance()
                .newTransformer()
                .transform(new DOMSource(element.getOwnerDocument()), new StreamResult(output));
    }

    private static String clean(String text) {
        return ISOLATES.matcher(NOT_IN_XML.matcher(text).replaceAll(" ")).replaceAll("");
    }

    private static String namespaceOf(String name) {
        String prefix = name.substring(0, Math.max(0, name.indexOf(':')));
        return Objects.requireNonNull(NAMESPACES.get(prefix), name);
    }
}
