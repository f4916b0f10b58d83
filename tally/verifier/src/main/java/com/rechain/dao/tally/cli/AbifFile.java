package com.rechain.dao.tally.cli;

import com.rechain.dao.tally.cli.ElectionMetadata.Ballot;
import com.rechain.dao.tally.cli.ElectionMetadata.BallotSink;
import java.io.IOException;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the Aggregated Ballot Information Format: lines such as {@code 27: A/5 > B/2 = [C c]/2}.
 * Options are numbered in the order in which the file first names them.
 */
final class AbifFile {
    private static final String NAME = "(\\[[^]]+]|\"[^\"]+\"|[^\\s\\[\\]\"#:>=<,;/*{}]+)";
    private static final String COMMENT = "\\s*(?:#.*)?";
    private static final Pattern DECLARATION =
            Pattern.compile("(?:=\\s*|(?=\\[))" + NAME + "\\s*:\\s*" + NAME + COMMENT);
    private static final Pattern BALLOT = Pattern.compile("([0-9][0-9.,]*)\\s*[:*]\\s*(.*)");
    private static final Pattern MARK =
            Pattern.compile(
                    NAME
                            + "\\s*(?:/\\s*(-?[0-9]{1,9}(?:\\.[0-9]{1,9})?)\\s*)?(?:([>=,])\\s*|#.*|$)");
    private static final Pattern SEATS = Pattern.compile("[{,]\\s*\"?seats\"?\\s*:\\s*\"?([0-9]+)");

    private static final Pattern METHOD =
            Pattern.compile("[{,]\\s*\"?tally_method\"?\\s*:\\s*\"?([\\w -]{1,40})");

    private final LineReader lines;
    private final Map<String, Integer> options = new HashMap<>();
    private final List<String> labels = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private boolean hasDeclarations;
    private int seats = 1;
    private String method = "";

    AbifFile(LineReader lines) {
        this.lines = lines;
    }

    ElectionMetadata read(BallotSink sink) throws IOException, BadFileException {
        for (String line = lines.next(); line != null; line = lines.next()) {
            Matcher ballot = BALLOT.matcher(line);
            if (ballot.matches()) {
                sink.accept(ballot(ballot.group(1), ballot.group(2)));
            } else if (line.startsWith("{")) {
                Matcher found = SEATS.matcher(line);
                seats = found.find() ? WholeNumbers.parseSmall(found.group(1)) : seats;
                Matcher named = METHOD.matcher(line);
                method = named.find() ? named.group(1).strip() : method;
            } else if (!line.startsWith("#")) {
                declare(line);
            }
        }
        return new ElectionMetadata(labels, seats, Set.of(), 0, notes, method);
    }

    /** Reads {@code =A:[Ana]}, or {@code [Ana]: A} of the early drafts. */
    private void declare(String line) throws BadFileException {
        Matcher parts = DECLARATION.matcher(line);
        if (!parts.matches()) {
            throw lines.expected("A ballot such as 3:A>B, or a candidate such as =A:[Ana],", line);
        }
        boolean isNameFirst = isQuoted(parts.group(1)) && !isQuoted(parts.group(2));
        String token = plain(parts.group(isNameFirst ? 2 : 1));
        String name = plain(parts.group(isNameFirst ? 1 : 2));
        if (options.containsKey(token)) {
            throw lines.fault("'%s' is declared after it was used or declared.".formatted(token));
        }
        labels.add(name);
        options.put(token, labels.size());
        options.putIfAbsent(name, labels.size());
        hasDeclarations = true;
    }

    private Ballot ballot(String amount, String marks) throws BadFileException {
        List<List<Integer>> ranks = new ArrayList<>();
        Map<Integer, BigDecimal> ratings = new HashMap<>();
        Matcher mark = MARK.matcher(marks);
        String separator = marks.isEmpty() || marks.startsWith("#") ? null : ">";
        boolean isUnordered = false;
        int count = 0;
        while (separator != null) {
            if (!mark.lookingAt()) {
                throw lines.expected(
                        "A candidate such as A, A/5 or [Ana Ruiz]",
                        marks.substring(mark.regionStart()));
            }
            if (separator.equals(">")) {
                ranks.add(new ArrayList<>());
            }
            int option = option(mark.group(1));
            ranks.getLast().add(option);
            if (mark.group(2) != null
                    && ratings.put(option, new BigDecimal(mark.group(2))) != null) {
                throw lines.fault("'%s' is rated twice.".formatted(labels.get(option - 1)));
            }
            count++;
            separator = mark.group(3);
            isUnordered |= ",".equals(separator);
            mark.region(mark.end(), marks.length());
        }
        return ordered(new Ballot(amount, ranks, ratings), ratings.size() == count, isUnordered);
    }

    private Ballot ordered(Ballot ballot, boolean isRated, boolean isUnordered)
            throws BadFileException {
        if (!isRated) {
            if (isUnordered) {
                throw lines.fault(
                        "A comma does not say who is preferred. Use > or =, or rate each candidate: A/5,B/2.");
            }
            return new Ballot(ballot.amount(), ballot.ranks(), Map.of());
        }
        requireFalling(ballot);
        if (!isUnordered) {
            return ballot;
        }
        Map<BigDecimal, List<Integer>> byRating = new TreeMap<>(Comparator.reverseOrder());
        ballot.ratings()
                .forEach((option, rating) ->
                        byRating.computeIfAbsent(rating, _ -> new ArrayList<>()).add(option));
        return new Ballot(ballot.amount(), List.copyOf(byRating.values()), ballot.ratings());
    }

    private void requireFalling(Ballot ballot) throws BadFileException {
        BigDecimal before = null;
        for (List<Integer> rank : ballot.ranks()) {
            List<BigDecimal> rated = rank.stream().map(ballot.ratings()::get).sorted().toList();
            if (before != null && rated.getLast().compareTo(before) > 0) {
                throw lines.fault("The ratings contradict the order of the candidates.");
            }
            before = rated.getFirst();
        }
    }

    private int option(String written) throws BadFileException {
        String name = plain(written);
        Integer known = options.get(name);
        if (known != null) {
            return known;
        }
        if (hasDeclarations) {
            if (!isQuoted(written)) {
                throw lines.fault(
                        "'%1$s' is not declared. Correct it, or declare it: =%1$s:[Name]."
                                .formatted(name));
            }
            notes.add("Line %d adds the candidate '%s'.".formatted(lines.number(), name));
        }
        labels.add(name);
        options.put(name, labels.size());
        return labels.size();
    }

    private static boolean isQuoted(String name) {
        return name.startsWith("[") || name.startsWith("\"");
    }

    private static String plain(String name) {
        String bare = isQuoted(name) ? name.substring(1, name.length() - 1).strip() : name;
        return Normalizer.normalize(bare, Normalizer.Form.NFC);
    }
}
