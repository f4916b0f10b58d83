package com.rechain.dao.tally.verify.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.secret.group.Messages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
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

    static HostileCase read(Path file) throws IOException {
        Map<String, byte[]> answers = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                answers.put("/" + entry.getName(), zip.readAllBytes());
            }
        }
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

    private static byte[] zipBytes(Map<String, byte[]> files) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(packed)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteArray();
    }

    @Override
    public String toString() {
        return name;
    }
}
