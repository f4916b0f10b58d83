package com.rechain.dao.user.spaces.imports.list.file.workbook;

import com.rechain.dao.user.spaces.imports.list.file.ListFileErrors;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.util.StreamReaderDelegate;
import org.jspecify.annotations.Nullable;

/** Rejects XML that would exhaust memory: huge values, deep nesting or too many names. */
final class BoundedXml extends StreamReaderDelegate {
    private static final int MAX_VALUE_BYTES = 1 << 20;
    private static final int MAX_DEPTH = 100;
    private static final int MAX_NAMES = 5_000;

    private final Set<String> names = new HashSet<>();
    private int valueBytes;
    private int depth;

    BoundedXml(XMLInputFactory factory, InputStream part) throws XMLStreamException {
        setParent(
                factory.createXMLStreamReader(
                        new FilterInputStream(part) {
                            @Override
                            public int read(byte[] buffer, int offset, int length)
                                    throws IOException {
                                int count = super.read(buffer, offset, length);
                                valueBytes += count;
                                require(valueBytes <= MAX_VALUE_BYTES);
                                return count;
                            }
                        }));
    }

    @Override
    public int next() throws XMLStreamException {
        valueBytes = 0;
        int event = super.next();
        switch (event) {
            case START_ELEMENT -> {
                depth++;
                recordNames();
            }
            case END_ELEMENT -> depth--;
            case PROCESSING_INSTRUCTION -> names.add(getPITarget());
            default -> {}
        }
        require(depth <= MAX_DEPTH && names.size() <= MAX_NAMES);
        return event;
    }

    @Override
    public String getElementText() throws XMLStreamException {
        depth--;
        return super.getElementText();
    }

    private void recordNames() {
        recordName(getPrefix(), getLocalName());
        for (int i = 0; i < getAttributeCount(); i++) {
            recordName(getAttributePrefix(i), getAttributeLocalName(i));
        }
        for (int i = 0; i < getNamespaceCount(); i++) {
            recordName(getNamespacePrefix(i), getNamespaceURI(i));
        }
    }

    private void recordName(@Nullable String prefix, String name) {
        names.add(prefix == null || prefix.isEmpty() ? name : prefix + ":" + name);
    }

    /** Refuses a text that is longer than Excel allows in a cell. */
    static void requireShort(CharSequence text) {
        if (text.length() > Short.MAX_VALUE) {
            throw ListFileErrors.tooLarge(
                    "A cell can have at most %d characters".formatted(Short.MAX_VALUE));
        }
    }

    private static void require(boolean isWithinLimits) {
        if (!isWithinLimits) {
            throw ListFileErrors.tooLarge("A part of the workbook is too long or too complex");
        }
    }
}
