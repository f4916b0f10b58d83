package com.rechain.dao.user.spaces.imports.list.file.workbook;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import com.rechain.dao.user.spaces.imports.list.file.ListFileErrors;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** The ZIP archive of a workbook. It opens only if its parts are small enough when unpacked. */
final class WorkbookArchive implements Closeable {
    static final int MAX_UNPACKED_MB = 64;

    private static final int MAX_PARTS = 2_000;
    private static final XMLInputFactory XML = new InputFactoryImpl();

    static {
        XML.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        XML.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    }

    private final ZipFile zip;
    private final List<ZipArchiveEntry> parts;

    WorkbookArchive(byte[] file) throws IOException {
        zip = ZipFile.builder().setByteArray(file).get();
        parts = Collections.list(zip.getEntries());
        if (parts.size() > MAX_PARTS) {
            throw ListFileErrors.tooLarge(
                    "A workbook can have at most %d parts".formatted(MAX_PARTS));
        }
        // Count the unpacked bytes, because the sizes in the ZIP directory can be forged.
        long left = MAX_UNPACKED_MB * 1024L * 1024;
        byte[] buffer = new byte[65_536];
        for (ZipArchiveEntry part : parts) {
            try (InputStream content = zip.getInputStream(part)) {
                for (int read = 0; read >= 0; read = content.read(buffer)) {
                    left -= read;
                    if (left < 0) {
                        throw ListFileErrors.tooLarge(
                                "A workbook can have at most %d MB when it is unpacked"
                                        .formatted(MAX_UNPACKED_MB));
                    }
                }
            }
        }
    }

    /** The first part whose name ends with {@code ending}, ignoring case. */
    Optional<ZipArchiveEntry> find(String ending) {
        return parts.stream()
                .filter(part ->
                        ("/" + part.getName())
                                .toLowerCase(Locale.ROOT)
                                .endsWith(ending.toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    /** The part with exactly this name. */
    Optional<ZipArchiveEntry> get(String name) {
        return Optional.ofNullable(zip.getEntry(name));
    }

    XmlCursor xml(ZipArchiveEntry part) throws IOException, XMLStreamException {
        return new XmlCursor(new BoundedXml(XML, zip.getInputStream(part)));
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
