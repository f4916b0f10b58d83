package com.rechain.dao.tally.verify.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.secret.group.Messages;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * All that a platform answers to one person, and what that person knows from elsewhere. {@code
 * contracts/README.md} describes the file.
 *
 * @param known the content of {@code case.json}
 */
record HostileCase(String name, ObjectNode known, Map<String, byte[]> answers) {
    static final String PROPOSAL = "/api/v1/proposals/" + OperatedVote.ID;
    static final String ARCHIVE = PROPOSAL + "/ballots/export/archive";
    static final String MEETING_ARCHIVE =
            "/api/v1/meetings/" + OperatedMeeting.ID + "/floor/archive";

    /**
     * @param says words of the command that name the cause
     * @param page what the browser's code finds; empty for an honest platform
     */
    static HostileCase of(String name, String says, String page, SignedLog log) {
        ObjectNode known =
                Messages.object()
                        .put("says", says)
                        .put("page", page)
                        .put("key", log.key().fingerprint().toString());
        return new HostileCase(name, known, log.answers());
    }

    static Map<String, byte[]> unzip(byte[] packed) throws IOException {
        Map<String, byte[]> answers = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(packed))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                answers.put("/" + entry.getName(), zip.readAllBytes());
            }
        }
        return answers;
    }

    /** The files of the archive that an auditor gets. */
    Map<String, String> archive() throws IOException {
        Map<String, String> files = new TreeMap<>();
        unzip(answers.get(ARCHIVE))
                .forEach((path, bytes) -> files.put(path.substring(1), new String(bytes, UTF_8)));
        return files;
    }

    static HostileCase read(Path file) throws IOException {
        Map<String, byte[]> answers = unzip(Files.readAllBytes(file));
        ObjectNode known =
                (ObjectNode) Messages.parse(new String(answers.remove("/case.json"), UTF_8));
        return new HostileCase(file.getFileName().toString().replace(".zip", ""), known, answers);
    }

    void write(Path folder) throws IOException {
        Map<String, byte[]> files =
                new TreeMap<>(Map.of("case.json", known.toString().getBytes(UTF_8)));
        answers.forEach((path, body) -> files.put(path.substring(1), body));
        Files.write(folder.resolve(name + ".zip"), zipBytes(files));
    }

    HostileCase knowing(String field, Object value) {
        known.put(field, value.toString());
        return this;
    }

    HostileCase answering(String path, Object body) {
        answers.put(path, body instanceof byte[] bytes ? bytes : body.toString().getBytes(UTF_8));
        return this;
    }

    String get(String field) {
        return known.path(field).asText();
    }

    static byte[] zip(Map<String, String> files) {
        Map<String, byte[]> bytes = new TreeMap<>();
        files.forEach((name, text) -> bytes.put(name, text.getBytes(UTF_8)));
        return zipBytes(bytes);
    }

    static byte[] zipBytes(Map<String, byte[]> files) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(packed)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(entry(file.getKey()));
                zip.write(file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteArray();
    }

    /** The text after a "|" is a second name, in the extra field for Unicode paths. */
    private static ZipEntry entry(String names) {
        String[] both = names.split("[|]", -1);
        ZipEntry entry = new ZipEntry(both[0]);
        if (both.length > 1) {
            CRC32 first = new CRC32();
            first.update(both[0].getBytes(UTF_8));
            entry.setExtra(
                    ByteBuffer.allocate(9 + both[1].length())
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .putShort((short) 0x7075)
                            .putShort((short) (5 + both[1].length()))
                            .put((byte) 1)
                            .putInt((int) first.getValue())
                            .put(both[1].getBytes(UTF_8))
                            .array());
        }
        return entry;
    }

    @Override
    public String toString() {
        return name;
    }
}
