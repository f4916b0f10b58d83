package com.rechain.dao.user.spaces.imports.list.file.workbook;

import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Walks through the XML of a workbook part. Ignores namespaces, which vary by program. */
record XmlCursor(XMLStreamReader reader) {
    /** Moves to the next start tag; returns false at the end of {@code parent}. */
    boolean nextWithin(String parent) throws XMLStreamException {
        do {
            reader.next();
        } while (!reader.isStartElement() && !(reader.isEndElement() && is(parent)));
        return reader.isStartElement();
    }

    String name() {
        return reader.getLocalName();
    }

    boolean is(String name) {
        return name().equals(name);
    }

    /** The attribute's value; empty if it is missing. */
    String attribute(String name) {
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            if (reader.getAttributeLocalName(i).equals(name)) {
                return reader.getAttributeValue(i);
            }
        }
        return "";
    }

    int number(String name, int ifMissing) {
        String value = attribute(name);
        return value.isEmpty() ? ifMissing : Integer.parseInt(value);
    }

    boolean flag(String name, boolean ifMissing) {
        String value = attribute(name);
        return value.isEmpty() ? ifMissing : value.equals("1") || value.equals("true");
    }

    String text() throws XMLStreamException {
        return reader.getElementText();
    }

    void skip() throws XMLStreamException {
        String element = name();
        while (nextWithin(element)) {
            // Its content is not needed.
        }
    }
}
