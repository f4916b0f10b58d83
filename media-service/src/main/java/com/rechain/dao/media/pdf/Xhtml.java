package com.rechain.dao.media.pdf;

import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Appends elements to a tree of XHTML. No text is parsed, so none can become markup. */
final class Xhtml {
    private Xhtml() {}

    static Element add(Node parent, String name) {
        Document page = parent instanceof Document root ? root : parent.getOwnerDocument();
        return (Element)
                parent.appendChild(page.createElementNS("http://www.w3.org/1999/xhtml", name));
    }

    /** Adds an element with text, in the direction of the majority of its letters. */
    static Element add(Node parent, String name, String text) {
        Element element = add(parent, name);
        element.setTextContent(printable(text));
        int leftToRightMajority = leftToRightMajority(text);
        if (leftToRightMajority != 0) {
            element.setAttribute("dir", leftToRightMajority > 0 ? "ltr" : "rtl");
        }
        if (hasRightToLeft(text)) {
            // The typesetter copies the title attribute to the PDF tag, where PdfTextLayer reads
            // it.
            element.setAttribute("title", text.replaceAll("[\\p{Cc}\\p{Cs}\\u2066-\\u2069]", ""));
        }
        return element;
    }

    static Element div(Node parent, String className) {
        Element div = add(parent, "div");
        div.setAttribute("class", className);
        return div;
    }

    static Element image(Node parent, String address, String description) {
        Element image = add(parent, "img");
        image.setAttribute("src", address);
        image.setAttribute("alt", printable(description));
        return image;
    }

    /** Left-to-right letters minus right-to-left letters, ignoring bidi isolates. */
    static int leftToRightMajority(String text) {
        return text.replaceAll("\\u2068[^\\u2069]*\\u2069", "")
                .codePoints()
                .map(Xhtml::direction)
                .sum();
    }

    static boolean hasRightToLeft(String text) {
        return text.codePoints().anyMatch(letter -> direction(letter) < 0);
    }

    /** Cleans text for printing; drops Arabic vowel marks, which the typesetter misplaces. */
    static String printable(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cs}\\uFFFE\\uFFFF]", " ")
                .replaceAll("[\\u064B-\\u0652]", "")
                .replace(PdfTextLayer.HIDDEN_LAM, "");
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
}
