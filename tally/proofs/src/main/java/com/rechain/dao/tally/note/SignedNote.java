package com.rechain.dao.tally.note;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A text with its signatures, in the C2SP signed-note format.
 *
 * @param text ends with a line break
 */
public record SignedNote(String text, List<Line> signatures) {
    private static final String DASH = "— ";
    private static final int MAX_SIGNATURES = 100;
    private static final Pattern LINE = Pattern.compile(DASH + "([^+\\s]+) ([A-Za-z0-9+/]+=*)");

    /**
     * One signature.
     *
     * @param name the name of its key
     * @param signature as {@link NoteKey#encode} writes it
     */
    public record Line(String name, String signature) {}

    public SignedNote {
        signatures = List.copyOf(signatures);
    }

    /** Reads a note, without checking its signatures. Empty if it has another form. */
    public static Optional<SignedNote> parse(String note) {
        int end = note.lastIndexOf("\n\n");
        if (end < 0 || !note.endsWith("\n")) {
            return Optional.empty();
        }
        List<Line> signatures = new ArrayList<>();
        for (String line : note.substring(end + 2).lines().toList()) {
            Matcher parts = LINE.matcher(line);
            if (!parts.matches() || signatures.size() == MAX_SIGNATURES) {
                return Optional.empty();
            }
            signatures.add(new Line(parts.group(1), parts.group(2)));
        }
        return Optional.of(new SignedNote(note.substring(0, end + 1), signatures))
                .filter(_ -> !signatures.isEmpty());
    }

    /** The valid signature by {@code key}, if there is one. */
    public Optional<Line> signatureBy(NoteKey key) {
        return signatures.stream()
                .filter(line ->
                        line.name().equals(key.name()) && key.verifies(text, line.signature()))
                .findFirst();
    }

    /** This note with further signatures. */
    public SignedNote with(List<Line> more) {
        return new SignedNote(text, Stream.concat(signatures.stream(), more.stream()).toList());
    }

    /** The note as it is published. */
    @Override
    public String toString() {
        StringBuilder note = new StringBuilder(text).append('\n');
        signatures.forEach(line -> note.append(DASH + line.name() + " " + line.signature() + "\n"));
        return note.toString();
    }
}
