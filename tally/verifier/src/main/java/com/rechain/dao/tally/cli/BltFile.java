package com.rechain.dao.tally.cli;

import com.rechain.dao.tally.cli.ElectionMetadata.Ballot;
import com.rechain.dao.tally.cli.ElectionMetadata.BallotSink;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Reads a BLT file (Hill, Wichmann and Woodall 1987): the numbers of candidates and seats,
 * withdrawn candidates, ballots that end with 0, a single 0, the names and a title.
 */
final class BltFile {
    /** The title, and the source and comment that some programs add. */
    private static final int MAX_AFTER_NAMES = 3;

    private final LineReader lines;
    private final BltTokens tokens;
    private final String afterId;
    private final Deque<String> line = new ArrayDeque<>();
    private final Set<Integer> withdrawn = new TreeSet<>();
    private final List<String> notes = new ArrayList<>();
    private int candidates;

    /** Whether ballots follow each other without line breaks, beginning in the first line. */
    private boolean hasBallotsOnOneLine;

    BltFile(LineReader lines, TallyOptions options) throws BadFileException {
        this.lines = lines;
        tokens = new BltTokens(lines);
        afterId = options.oneOf("--after-id", "weight", "rank").orElse("");
    }

    ElectionMetadata read(BallotSink sink) throws IOException, BadFileException {
        candidates = number(next(), 2, 9_999, "The number of candidates");
        int seats = number(inLine(), 1, candidates - 1, "The number of seats");
        hasBallotsOnOneLine = line.contains("0");
        String token = next();
        while (token.startsWith("-")) {
            withdrawn.add(number(token.substring(1), 1, candidates, "A withdrawn candidate"));
            token = next();
        }
        while (!token.equals("0")) {
            sink.accept(new Ballot(amount(token), ranks(), Map.of()));
            token = next();
        }
        return new ElectionMetadata(names(), seats, withdrawn, 0, notes, "");
    }

    /** Reads a ballot's weight. After a ballot id, OpenSTV writes 1, and Droop the first rank. */
    private String amount(String token) throws BadFileException {
        if (!token.startsWith("(")) {
            if (!Character.isDigit(token.charAt(0))) {
                throw lines.expected("A ballot, or the 0 that ends the ballots,", token);
            }
            return token;
        }
        String amount = afterId.equals("rank") ? "1" : inLine();
        if (afterId.isEmpty() && !amount.equals("1")) {
            throw lines.fault(
                    "The number after the id can be a weight or the first rank. Say which: --after-id weight or --after-id rank.");
        }
        return amount;
    }

    private List<List<Integer>> ranks() throws IOException, BadFileException {
        List<List<Integer>> ranks = new ArrayList<>();
        for (String token = rankToken(); !token.equals("0"); token = rankToken()) {
            ranks.add(token.equals("-") ? List.of() : rank(token));
        }
        if (!hasBallotsOnOneLine) {
            if (!line.stream().allMatch("0"::equals)) {
                throw lines.fault(
                        "The ballot goes on after its 0. Write one ballot in each line, and - for a skipped rank.");
            }
            line.clear();
        }
        return ranks;
    }

    private String rankToken() throws IOException, BadFileException {
        if (line.isEmpty() && !hasBallotsOnOneLine) {
            throw lines.fault("The ballot does not end with 0.");
        }
        return next();
    }

    private List<Integer> rank(String token) throws BadFileException {
        List<Integer> rank = new ArrayList<>();
        for (String candidate : token.split("=", -1)) {
            rank.add(number(candidate.strip(), 1, candidates, "A candidate"));
        }
        return rank;
    }

    /** Reads the names: one per line, perhaps with a party, or else one per pair of quotes. */
    private List<String> names() throws IOException, BadFileException {
        if (!line.isEmpty() && line.getFirst().matches("[0-9].*")) {
            throw lines.fault("A ballot cannot have the weight 0, because 0 ends the ballots.");
        }
        List<List<String>> rest = new ArrayList<>();
        List<String> next = line.isEmpty() ? tokens.nextLine() : List.copyOf(line);
        while (!next.isEmpty() && !isAfterTitle(rest, next)) {
            if (next.size() > 1 && next.getLast().equals("0")) {
                throw lines.fault("This ballot follows the 0 that ends the ballots.");
            }
            rest.add(next);
            next = tokens.nextLine();
        }
        List<String> single = rest.stream().flatMap(List::stream).toList();
        boolean areQuoted = single.stream().allMatch(BltTokens::isQuoted);
        return rest.size() < candidates && (areQuoted || hasBallotsOnOneLine)
                        || single.size() == candidates + 1 && areQuoted
                ? labels(single.stream().map(BltTokens::unquoted).toList())
                : labels(rest.stream().map(BltFile::joined).toList());
    }

    /** Whether the next line is free text after the quoted names and the title. */
    private boolean isAfterTitle(List<List<String>> read, List<String> next) {
        return !BltTokens.isQuoted(next.getFirst())
                && read.stream().allMatch(entry -> BltTokens.isQuoted(entry.getFirst()))
                && (read.size() > candidates
                        || (read.size() < candidates
                                && read.stream()
                                                .flatMap(List::stream)
                                                .filter(BltTokens::isQuoted)
                                                .count()
                                        == candidates + 1));
    }

    private List<String> labels(List<String> names) throws BadFileException {
        if (names.size() < candidates || names.size() > candidates + MAX_AFTER_NAMES) {
            throw lines.fault(
                    "%d names and a title are expected after the ballots, but there are %d entries."
                            .formatted(candidates, names.size()));
        }
        if (names.size() == candidates) {
            notes.add("The file has no title: '%s' is a candidate.".formatted(names.getLast()));
        }
        return names.subList(0, candidates);
    }

    private static String joined(List<String> words) {
        return words.stream().map(BltTokens::unquoted).collect(Collectors.joining(" ")).strip();
    }

    private String next() throws IOException, BadFileException {
        if (line.isEmpty()) {
            line.addAll(tokens.nextLine());
        }
        if (line.isEmpty()) {
            throw lines.fault("The file ends before the 0 that ends the ballots.");
        }
        return line.remove();
    }

    private String inLine() {
        return line.isEmpty() ? "" : line.remove();
    }

    private int number(String token, int min, int max, String what) throws BadFileException {
        int number = WholeNumbers.parseSmall(token);
        if (number < min || number > max) {
            throw lines.expected("%s from %d to %d".formatted(what, min, max), token);
        }
        return number;
    }
}
