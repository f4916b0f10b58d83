package com.rechain.dao.tally.cli;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The arguments of the command line.
 *
 * @param values by the name of the option, such as {@code --seats}
 */
record TallyOptions(String file, Map<String, String> values) {
    static final String USAGE =
            """
            usage: ./dao tally [OPTION...] FILE
            FILE is a vote file (docs/formats/vote-file.md), which has its own rules,
            or a BLT, ABIF or PrefLib file (docs/formats/election-files.md), for which these options set them:
              --system NAME              the voting system, such as stv, ranked-choice, schulze, approval or score
              --seats N                  the number of seats
              --overvote EXHAUST|SKIP    what stv and ranked-choice do at a rank with several options
              --duplicate EXHAUST|SKIP   what they do at an option that is ranked twice
              --rules JSON|FILE          any other rules, as in a vote file
              --eligible-voters N        how many could have voted, for quorums
              --eligible-weight N        their weight
              --decimals N               each line is one ballot, whose weight has up to N decimals
              --reject-invalid           list the ballots that break the rules, and count the others
              --after-id weight|rank     what follows the id of a ballot in a BLT file
              --encoding NAME            the encoding, if it is not UTF-8 or UTF-16
              --format blt|abif|preflib  the format, if it is not recognized\
            """;

    private static final String REJECT_INVALID = "--reject-invalid";
    private static final List<String> WITH_VALUE =
            List.of(
                    ("--system --seats --overvote --duplicate --rules --eligible-voters --eligible-weight"
                                    + " --decimals --after-id --encoding --format")
                            .split(" "));

    static TallyOptions parse(String... arguments) throws BadFileException {
        Map<String, String> values = new HashMap<>();
        String file = null;
        for (int i = 0; i < arguments.length; i++) {
            String[] parts = arguments[i].split("=", 2);
            if (arguments[i].equals(REJECT_INVALID)) {
                values.put(REJECT_INVALID, "");
            } else if (WITH_VALUE.contains(parts[0])) {
                if (parts.length == 1 && i + 1 == arguments.length) {
                    throw BadFileException.at(parts[0], "A value is expected.");
                }
                if (values.put(parts[0], parts.length == 2 ? parts[1] : arguments[++i]) != null) {
                    throw BadFileException.at(parts[0], "This option is given twice.");
                }
            } else if (arguments[i].startsWith("--") && !arguments[i].equals("--help")) {
                throw BadFileException.at(parts[0], "This option is not known.\n" + USAGE);
            } else if (file == null && !arguments[i].equals("--help")) {
                file = arguments[i];
            } else {
                throw new BadFileException(USAGE);
            }
        }
        if (file == null) {
            throw new BadFileException(USAGE);
        }
        return new TallyOptions(file, values);
    }

    Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /** The lower-case value of an option, which must be one of {@code allowed}. */
    Optional<String> oneOf(String name, String... allowed) throws BadFileException {
        Optional<String> value = text(name).map(given -> given.toLowerCase(Locale.ROOT));
        if (value.isPresent() && !List.of(allowed).contains(value.get())) {
            throw BadFileException.at(name, "One of %s is expected.".formatted(List.of(allowed)));
        }
        return value;
    }

    Optional<Integer> number(String name, int min, int max) throws BadFileException {
        Optional<Integer> number =
                text(name)
                        .filter(given -> given.matches("[0-9]{1,9}"))
                        .map(Integer::valueOf)
                        .filter(given -> given >= min && given <= max);
        if (values.containsKey(name) && number.isEmpty()) {
            throw BadFileException.at(
                    name, "A whole number from %d to %d is expected.".formatted(min, max));
        }
        return number;
    }

    boolean rejectsInvalid() {
        return values.containsKey(REJECT_INVALID);
    }
}
