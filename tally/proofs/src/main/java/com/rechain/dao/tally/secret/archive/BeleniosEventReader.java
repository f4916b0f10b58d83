package com.rechain.dao.tally.secret.archive;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Messages;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the events of a Belenios archive in order, and checks their hash chain. */
final class BeleniosEventReader {
    private final InputStream in;
    private @Nullable Event next;

    /**
     * @param data the data files since the previous event, by their hashes
     */
    record Event(
            String type, String hash, int height, String payloadHash, Map<String, String> data) {
        String payload() {
            return file(payloadHash);
        }

        /** The file that a field of the payload names. */
        String referencedFile(String field) {
            return file(Messages.text(Messages.parse(payload()).path(field)));
        }

        private String file(String name) {
            String text = data.get(name);
            if (text == null) {
                throw new BrokenException("the data of an event are missing");
            }
            return text;
        }
    }

    BeleniosEventReader(InputStream in) throws IOException {
        this.in = new BufferedInputStream(in, 1 << 16);
        BrokenException.unless(
                Tar.read(this.in).filter(file -> file.name().equals("BELENIOS")).isPresent(),
                "the public data lack their header");
        next = readEventAfter(null);
    }

    boolean isAt(String type) {
        return next != null && next.type.equals(type);
    }

    boolean isAtEnd() {
        return next == null;
    }

    Event take(String type) throws IOException {
        Event event = next;
        if (event == null || !isAt(type)) {
            throw new BrokenException("the event " + type + " is missing");
        }
        next = readEventAfter(event);
        return event;
    }

    private @Nullable Event readEventAfter(@Nullable Event parent) throws IOException {
        Map<String, String> data = new HashMap<>();
        for (Optional<Tar.File> file = Tar.read(in); file.isPresent(); file = Tar.read(in)) {
            String hash = Sha256.hex(file.get().text());
            if (file.get().name().equals(hash + ".event.json")) {
                JsonNode json = Messages.parse(file.get().text());
                int height = Messages.number(json.path("height"));
                BrokenException.unless(
                        parent == null
                                ? height == 0 && !json.has("parent")
                                : height == parent.height + 1
                                        && json.path("parent").asText().equals(parent.hash),
                        "the events are not one chain");
                return new Event(
                        Messages.text(json.path("type")),
                        hash,
                        height,
                        json.path("payload").asText(),
                        data);
            }
            BrokenException.unless(
                    file.get().name().equals(hash + ".data.json"),
                    "a file of the public data does not have its hash");
            data.put(hash, file.get().text());
        }
        return null;
    }
}
