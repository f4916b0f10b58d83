package com.rechain.dao.tally.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.cli.ElectionMetadata.Ballot;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Counts a BLT, ABIF or PrefLib file; {@code docs/formats/election-files.md} describes how. The
 * file is read twice, first for its options and default rules, so it can be larger than the memory.
 */
final class ElectionFile {
    private static final int MAX_DECIMALS = 18;
    private static final Pattern WEIGHT = Pattern.compile("[0-9]{1,38}(\\.[0-9]{1,38})?");

    /** The fault codes of blank ballots, which are skipped instead of failing the count. */
    private static final Set<String> BLANK = Set.of("empty", "no-points");

    private final FileFormat format;
    private final VoteFile.Source source;
    private final TallyOptions options;
    private final Optional<Integer> decimals;

    ElectionFile(FileFormat format, VoteFile.Source source, TallyOptions options)
            throws BadFileException {
        this.format = format;
        this.source = source;
        this.options = options;
        decimals = options.number("--decimals", 0, MAX_DECIMALS);
    }

    private interface Pass {
        void accept(Ballot ballot, Count count, LineReader lines) throws BadFileException;
    }

    CountResult count() throws IOException, BadFileException {
        BallotSummary summary = new BallotSummary();
        ElectionMetadata election = read((ballot, count, _) -> summary.add(ballot, count));
        Rules rules = ElectionFileRules.rules(format, election, summary, options);
        BallotCounter counter =
                new BallotCounter(
                        rules,
                        ElectionFileRules.eligible(summary.total(), options),
                        VoteFile.options(election.labels(), rules),
                        "line %d");
        ElectionChoiceConverter choices = new ElectionChoiceConverter(election, rules.system());
        read((ballot, count, lines) -> add(counter, choices.of(ballot), count, lines));
        CountResult counted = counter.result(election.labels());
        requireNoEffect(election.withdrawn(), rules, counted.result());
        return new CountResult(counted.result(), notes(election, rules, counted.warning()));
    }

    private ElectionMetadata read(Pass pass) throws IOException, BadFileException {
        try (InputStream in = source.open();
                LineReader lines = new LineReader(in, options)) {
            ElectionMetadata.BallotSink sink =
                    ballot -> {
                        Count count = count(ballot.amount(), lines);
                        if (count.weight().signum() > 0) {
                            pass.accept(ballot, count, lines);
                        }
                    };
            return switch (format) {
                case BLT -> new BltFile(lines, options).read(sink);
                case ABIF -> new AbifFile(lines).read(sink);
                case PREFLIB -> new PrefLibFile(lines).read(sink);
                case VOTE_FILE -> throw new IllegalStateException("A vote file has no lines");
            };
        }
    }

    private Count count(String amount, LineReader lines) throws BadFileException {
        if (decimals.isPresent()) {
            return weighted(amount, decimals.get(), lines);
        }
        Optional<BigInteger> number =
                WholeNumbers.of(amount).filter(whole -> whole.bitLength() < Integer.SIZE);
        if (number.isEmpty()) {
            throw lines.expected(
                    "A whole number of ballots without separators (or --decimals, for weights)",
                    amount);
        }
        return new Count(number.get(), number.get().longValue());
    }

    private static Count weighted(String amount, int decimals, LineReader lines)
            throws BadFileException {
        if (WEIGHT.matcher(amount).matches()) {
            BigDecimal weight =
                    new BigDecimal(amount).movePointRight(decimals).stripTrailingZeros();
            if (weight.scale() <= 0) {
                return Count.ofOne(weight.toBigIntegerExact());
            }
        }
        throw lines.expected("A weight with at most %d decimals".formatted(decimals), amount);
    }

    private void add(BallotCounter counter, Parsed<JsonNode> choice, Count count, LineReader lines)
            throws BadFileException {
        Optional<Fault> broken =
                switch (choice) {
                    case Parsed.Accepted<JsonNode>(JsonNode valid) -> counter.add(valid, count);
                    case Parsed.Refused<JsonNode>(var faults) -> Optional.of(faults.getFirst());
                };
        if (broken.isEmpty()) {
            return;
        }
        if (!BLANK.contains(broken.get().rule()) && !options.rejectsInvalid()) {
            throw lines.fault(broken.get().message() + " " + remedy(broken.get().rule()));
        }
        counter.reject(lines.number(), count, broken.get());
    }

    private static String remedy(String rule) {
        String other =
                switch (rule) {
                    case "one-per-rank" -> "--overvote EXHAUST or SKIP, or --system schulze";
                    case "duplicate-option" ->
                            "--duplicate SKIP or EXHAUST in stv and ranked-choice";
                    default -> "another --system or other --rules";
                };
        return "Use %s, or leave such ballots out with --reject-invalid.".formatted(other);
    }

    /** Withdrawn options stay in the count without ballots. Throws if that affects the result. */
    private static void requireNoEffect(Set<Integer> withdrawn, Rules rules, JsonNode result)
            throws BadFileException {
        boolean scoresAll =
                rules.system() == SystemName.BORDA || rules.system() == SystemName.COPELAND;
        for (int option : withdrawn) {
            if (scoresAll
                    || has(result.path("winners"), option)
                    || has(result.path("tied"), option)) {
                throw new BadFileException(
                        "The withdrawn candidate %d would change the result of %s. Remove it from the file."
                                .formatted(option, rules.system().code()));
            }
        }
    }

    private static boolean has(JsonNode options, int option) {
        return options.valueStream().anyMatch(one -> one.asInt() == option);
    }

    private String notes(ElectionMetadata election, Rules rules, String warning) {
        List<String> notes = new ArrayList<>(election.notes());
        if (options.text("--system").or(() -> options.text("--rules")).isEmpty()) {
            notes.add("Counted by %s. --system chooses another.".formatted(rules.system().code()));
            ignoredMethodWarning(election.method(), rules.system().code()).ifPresent(notes::add);
        }
        for (int option : election.withdrawn()) {
            notes.add("'%s' has withdrawn.".formatted(election.labels().get(option - 1)));
        }
        decimals.filter(places -> places > 0)
                .map(BigInteger.TEN::pow)
                .ifPresent(factor -> notes.add("All weights are multiplied by " + factor + "."));
        notes.add(warning);
        return String.join("\n", notes).strip();
    }

    /** A warning if the file names another way of counting than {@code system}. */
    private static Optional<String> ignoredMethodWarning(String method, String system) {
        String name = method.toLowerCase(Locale.ROOT);
        String meant =
                switch (name) {
                    case "irv", "rcv" -> "ranked-choice --overvote EXHAUST";
                    case "stv" -> "stv --overvote EXHAUST";
                    case "fptp", "plurality" -> "single-choice";
                    case "approval", "borda", "copeland", "schulze", "score", "ranked-choice" ->
                            name;
                    default -> "";
                };
        if (method.isEmpty() || meant.startsWith(system)) {
            return Optional.empty();
        }
        return Optional.of(
                "The file's tally_method %s was passed over, and may elect someone else.%s"
                        .formatted(
                                method,
                                meant.isEmpty() ? "" : " Follow it with --system " + meant + "."));
    }
}
