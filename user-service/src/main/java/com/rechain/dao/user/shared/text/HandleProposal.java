package com.rechain.dao.user.shared.text;

import com.ibm.icu.text.Transliterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Proposes handles for a person who gets an account without choosing one. */
public final class HandleProposal {
    private static final Transliterator LATIN =
            Transliterator.getInstance("Any-Latin; Latin-ASCII");
    private static final String FALLBACK = "member";
    // Leaves room for a numeric suffix.
    private static final int MAX_BASE_LENGTH = 24;
    private static final int MAX_SUFFIX = 9;

    private HandleProposal() {}

    /**
     * Candidate handles in order of preference: the first usable entry of {@code names}, then the
     * same with numeric suffixes.
     *
     * @param number the suffix of the last candidate, which makes it unlikely to be taken
     */
    public static List<Handle> of(Stream<@Nullable String> names, int number) {
        String name =
                names.flatMap(Stream::ofNullable)
                        .map(HandleProposal::toHandleText)
                        .filter(text -> Handle.parse(text).isPresent())
                        .findFirst()
                        .orElse(FALLBACK);
        Stream<String> numbered =
                IntStream.rangeClosed(2, MAX_SUFFIX).mapToObj(each -> name + "-" + each);
        return Stream.of(Stream.of(name), numbered, Stream.of(name + "-" + number))
                .flatMap(texts -> texts)
                .flatMap(text -> Handle.parse(text).stream())
                .toList();
    }

    /** Converts the part of {@code text} before an @ to the characters of a handle. */
    private static String toHandleText(String text) {
        String latin = LATIN.transliterate(text.split("@", 2)[0]);
        String plain = CaseFolding.fold(latin).replaceAll("[^a-z0-9_]+", "-");
        return plain.substring(0, Math.min(plain.length(), MAX_BASE_LENGTH))
                .replaceAll("^[-_]+|[-_]+$", "");
    }
}
