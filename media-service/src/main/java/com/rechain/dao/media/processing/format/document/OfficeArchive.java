package com.rechain.dao.media.processing.format.document;

import static com.rechain.dao.media.processing.format.structure.BadFileException.refuseIf;

import com.rechain.dao.media.processing.format.structure.BadFileException;
import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Detects Office Open XML and OpenDocument files; refuses macros and ZIP bombs. */
public final class OfficeArchive {
    /** The maximum unpacked size of all parts. A 10 MB sheet unpacks to about 100 MB. */
    public static final long MAX_UNPACKED_BYTES = 200 << 20;

    public static final int MAX_PARTS = 10_000;

    private static final int MAX_INDEX_BYTES = 4 << 20;
    private static final int SIGNATURE = 0x504b0304;
    private static final String MAIN = ".main+xml";

    /** Matches parts with macros. OpenDocument's script-l*.xml also list empty libraries. */
    private static final Pattern MACRO_NAME =
            Pattern.compile(
                    "(.*/)?(vbaproject\\.bin|basic/(?!(.*/)?script-l[bc]\\.xml$).+|scripts/.+)"
                            + "|.*\\.(docm|dotm|xlsm|xltm|xlam|pptm|potm|ppsm|ppam|sldm|class)");

    private static final Pattern MACRO_TYPE =
            Pattern.compile("vbaproject|macrosheet|(macroenabled|macroenabledtemplate)\\.main\\+");

    private final ZipFile zip;
    private final Map<String, ZipEntry> parts = new HashMap<>();

    private OfficeArchive(ZipFile zip) {
        this.zip = zip;
    }

    public static boolean hasSignature(ByteBuffer file) {
        return file.limit() >= Integer.BYTES && file.getInt(0) == SIGNATURE;
    }

    /** Checks the document and returns its content type. Throws {@link BadFileException}. */
    public static String check(Path file) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
            return new OfficeArchive(zip).check();
        } catch (ZipException | EOFException | XMLStreamException | IllegalArgumentException e) {
            throw new BadFileException(Flaw.DAMAGED);
        }
    }

    private String check() throws IOException, XMLStreamException {
        refuseIf(zip.size() > MAX_PARTS, Flaw.UNPACKS_TOO_LARGE);
        List<? extends ZipEntry> files = zip.stream().filter(part -> !part.isDirectory()).toList();
        for (ZipEntry part : files) {
            String name = part.getName().replace('\\', '/').toLowerCase(Locale.ROOT);
            // Refuses duplicate names, because programs differ in which part they open.
            refuseIf(parts.put(name, part) != null, Flaw.DAMAGED);
        }
        String type = parts.containsKey("mimetype") ? openDocumentType() : officeType();
        for (String name : parts.keySet()) {
            refuseIf(
                    MACRO_NAME.matcher(name).matches() || ExecutableNames.isName(name),
                    Flaw.MACROS);
        }
        refuseIf(parts.containsKey("encrypted-package"), Flaw.ENCRYPTED);
        unpackAll();
        return type;
    }

    private String openDocumentType() throws IOException {
        return new String(readPart("mimetype"), StandardCharsets.US_ASCII).strip();
    }

    private String officeType() throws IOException, XMLStreamException {
        Map<String, String> declared = declaredTypes();
        String main = "";
        for (String name : parts.keySet()) {
            String extension = name.substring(name.lastIndexOf('.') + 1);
            String type = declared.getOrDefault("/" + name, declared.getOrDefault(extension, ""));
            refuseIf(MACRO_TYPE.matcher(type).find(), Flaw.MACROS);
            if (type.endsWith(MAIN)) {
                main = type.substring(0, type.length() - MAIN.length());
            }
        }
        refuseIf(main.isEmpty(), Flaw.NOT_SUPPORTED);
        return main;
    }

    /** The content types by the name of a part, or by its extension. */
    private Map<String, String> declaredTypes() throws IOException, XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        XMLStreamReader xml =
                factory.createXMLStreamReader(
                        new ByteArrayInputStream(readPart("[content_types].xml")));
        Map<String, String> types = new HashMap<>();
        while (xml.hasNext()) {
            if (xml.next() == XMLStreamReader.START_ELEMENT) {
                String key = xml.getLocalName().equals("Default") ? "Extension" : "PartName";
                types.put(attribute(xml, key), attribute(xml, "ContentType"));
            }
        }
        return types;
    }

    private static String attribute(XMLStreamReader xml, String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "")
                .toLowerCase(Locale.ROOT);
    }

    private byte[] readPart(String name) throws IOException {
        ZipEntry part = parts.get(name);
        if (part == null) {
            throw new BadFileException(Flaw.NOT_SUPPORTED);
        }
        try (InputStream in = zip.getInputStream(part)) {
            byte[] content = in.readNBytes(MAX_INDEX_BYTES);
            refuseIf(in.read() >= 0, Flaw.UNPACKS_TOO_LARGE);
            return content;
        }
    }

    /** Counts the unpacked bytes, because the sizes that an archive states can be false. */
    private void unpackAll() throws IOException {
        byte[] buffer = new byte[1 << 16];
        long unpacked = 0;
        for (ZipEntry part : parts.values()) {
            try (InputStream in = zip.getInputStream(part)) {
                for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                    unpacked += read;
                    refuseIf(unpacked > MAX_UNPACKED_BYTES, Flaw.UNPACKS_TOO_LARGE);
                }
            }
        }
    }
}
