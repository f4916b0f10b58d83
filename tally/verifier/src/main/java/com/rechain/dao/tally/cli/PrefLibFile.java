package com.rechain.dao.tally.cli;

import com.rechain.dao.tally.cli.ElectionMetadata.Ballot;
import com.rechain.dao.tally.cli.ElectionMetadata.BallotSink;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the orders and categories of PrefLib, such as {@code 13: 1,{4,3},2}. Its header is
 * comments, or plain lines in the layout from before 2022.
 */
final class PrefLibFile {
    private static final Set<String> TYPES = Set.of("soc", "soi", "toc", "toi", "cat");
    private static final Pattern HEADER =
            Pattern.compile("#\\s*([A-Za-z ]+?)\\s*([0-9]*)\\s*:(.*)");
    private static final Pattern RANK =
            Pattern.compile("\\s*(?:\\{([^{}]*)}|([^,{}\\s]+))\\s*(?:,|$)");

    private final LineReader lines;
    private final SortedMap<Integer, String> names = new TreeMap<>();
    private final Map<Integer, Integer> options = new HashMap<>();
    private int alternatives = -1;
    private int categories;
    private boolean hasCategories;
    private String statedVoters = "";
    private BigInteger voters = BigInteger.ZERO;

    PrefLibFile(LineReader lines) {
        this.lines = lines;
    }

    ElectionMetadata read(BallotSink sink) throws IOException, BadFileException {
        String line = lines.next();
        while (line != null && line.startsWith("#")) {
            header(line);
            line = lines.next();
        }
        char separator = line != null && WholeNumbers.parseSmall(line) >= 0 ? ',' : ':';
        if (line != null && separator == ',') {
            olderHeader(line);
            line = lines.next();
        }
        numberOptions();
        for (; line != null; line = lines.next()) {
            if (!line.startsWith("#")) {
                sink.accept(ballot(line, separator));
            }
        }
        return election();
    }

    private void header(String line) throws BadFileException {
        Matcher field = HEADER.matcher(line);
        if (!field.matches()) {
            return;
        }
        String value = field.group(3).strip();
        switch (field.group(1).toUpperCase(Locale.ROOT)) {
            case "DATA TYPE" -> type(value.toLowerCase(Locale.ROOT));
            case "NUMBER ALTERNATIVES" -> alternatives = number(value);
            case "NUMBER VOTERS" -> statedVoters = value;
            case "NUMBER CATEGORIES" -> {
                hasCategories = true;
                categories = number(value);
            }
            case "CATEGORY NAME" -> category(number(field.group(2)), value);
            case "ALTERNATIVE NAME" -> name(field.group(2), value);
            default -> {}
        }
    }

    private void type(String type) throws BadFileException {
        if (!type.isEmpty() && !TYPES.contains(type)) {
            throw lines.expected("The data type soc, soi, toc, toi or cat", type);
        }
        hasCategories |= type.equals("cat");
    }

    private void category(int number, String name) throws BadFileException {
        if (number == 1 && name.matches("(?i)no|disapproved?|not approved")) {
            throw lines.expected("The best category", name);
        }
        hasCategories = true;
        categories = Math.max(categories, number);
    }

    private void name(String number, String name) throws BadFileException {
        if (names.put(number(number), name.isEmpty() ? number : name) != null) {
            throw lines.fault("Alternative %s is named twice.".formatted(number));
        }
    }

    private void olderHeader(String first) throws IOException, BadFileException {
        alternatives = number(first);
        while (names.size() < alternatives) {
            String[] parts = fields(2, "An alternative such as 1,Ana");
            name(parts[0].strip(), BltTokens.unquoted(parts[1].strip()));
        }
        statedVoters = fields(3, "The line voters,sum,unique orders")[1].strip();
    }

    private String[] fields(int count, String what) throws IOException, BadFileException {
        String line = Objects.requireNonNullElse(lines.next(), "");
        String[] fields = line.split(",", count);
        if (fields.length < count) {
            throw lines.expected(what, line);
        }
        return fields;
    }

    private void numberOptions() throws BadFileException {
        if (names.isEmpty()) {
            for (int number = 1; number <= alternatives; number++) {
                names.put(number, Integer.toString(number));
            }
        }
        if (names.isEmpty() || (alternatives >= 0 && names.size() != alternatives)) {
            throw lines.fault(
                    "The header names %d alternatives, but NUMBER ALTERNATIVES is %s."
                            .formatted(names.size(), alternatives < 0 ? "missing" : alternatives));
        }
        names.keySet().forEach(number -> options.put(number, options.size() + 1));
    }

    private Ballot ballot(String line, char separator) throws BadFileException {
        int end = line.indexOf(separator);
        if (end < 0) {
            throw lines.expected("An order such as 13%c1,{4,3},2".formatted(separator), line);
        }
        String amount = line.substring(0, end).strip();
        voters = voters.add(WholeNumbers.of(amount).orElse(BigInteger.ZERO));
        List<List<Integer>> ranks = new ArrayList<>();
        Matcher rank = RANK.matcher(line).region(end + 1, line.length());
        while (rank.regionStart() < line.length()) {
            if (!rank.lookingAt()) {
                throw lines.expected(
                        "A rank such as 2 or {4,3}", line.substring(rank.regionStart()));
            }
            ranks.add(rank(rank.group(1) == null ? rank.group(2) : rank.group(1)));
            rank.region(rank.end(), line.length());
        }
        categories = hasCategories ? Math.max(categories, ranks.size()) : 0;
        return new Ballot(amount, ranks, Map.of());
    }

    private List<Integer> rank(String members) throws BadFileException {
        List<Integer> rank = new ArrayList<>();
        for (String member : members.isBlank() ? new String[0] : members.split(",", -1)) {
            Integer option = options.get(WholeNumbers.parseSmall(member.strip()));
            if (option == null) {
                throw lines.expected("An alternative of the header", member.strip());
            }
            rank.add(option);
        }
        return rank;
    }

    private ElectionMetadata election() throws BadFileException {
        if (WholeNumbers.of(statedVoters).filter(stated -> !stated.equals(voters)).isPresent()) {
            throw lines.fault(
                    "The header states %s voters, but the lines have %s. The file may be incomplete."
                            .formatted(statedVoters, voters));
        }
        List<String> notes =
                names.firstKey() == 1 && names.lastKey() == names.size()
                        ? List.of()
                        : List.of("The result numbers the alternatives from 1, unlike the file.");
        return new ElectionMetadata(
                List.copyOf(names.values()), 1, Set.of(), categories, notes, "");
    }

    private int number(String text) throws BadFileException {
        int number = WholeNumbers.parseSmall(text);
        if (number < 0) {
            throw lines.expected("A whole number below a million", text);
        }
        return number;
    }
}
