package com.rechain.dao.tally.verify.hostile;

import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.log.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Changes, drops, repeats and moves lines and fields of an archive, as an operator who holds the
 * log's key.
 */
final class Mutator {
    private static final Pattern FIELD =
            Pattern.compile("\"\\w+\":(\"[^\"]*\"|\\d+|null|true|false)");
    private static final Pattern RECEIPT_HASH =
            Pattern.compile("\"receipt\":\\{\"ballotHash\":\"(\\w+)\",(.*)}");
    private static final List<String> CHANGED =
            List.of(
                    "records.jsonl",
                    "records.jsonl",
                    "records.jsonl",
                    "ballots.jsonl",
                    "ballots.jsonl",
                    "electorate.jsonl",
                    "flows.jsonl",
                    "vote.json",
                    "result.json",
                    "replaced.jsonl",
                    "credentials.txt");

    /** The operator's treatment of the log. */
    enum Log {
        UNTOUCHED,
        SIGNED_ANEW,
        EXTENDED
    }

    final Map<String, String> files;
    final SignedLog log;
    private final Random random;
    private final Log mode;
    private final List<LogEntry> shown;

    Mutator(long seed, Map<String, String> honest) {
        List<LogEntry> logged =
                honest.get("entries.txt")
                        .lines()
                        .map(line ->
                                new LogEntry(
                                        OperatedVote.ID, line.substring(line.indexOf(' ') + 1)))
                        .toList();
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        mode = Log.values()[(int) (seed % Log.values().length)];
        files = new TreeMap<>(honest);
        log = new SignedLog();
        shown = new ArrayList<>(logged);
        // The page would give away most changes, and an archive may lack it.
        files.remove("README.html");
        // The first is the control.
        for (int left = seed == 0 ? 0 : 1 + random.nextInt(3); left > 0; left--) {
            mutate();
        }
        log.entries.addAll(mode == Log.SIGNED_ANEW ? List.of() : logged);
        shown.stream()
                .filter(entry ->
                        mode == Log.SIGNED_ANEW
                                || (mode == Log.EXTENDED && !logged.contains(entry)))
                .forEach(log.entries::add);
        files.putAll(
                log.proving(
                        random.nextBoolean() ? shown : log.entries.subList(3, log.entries.size())));
    }

    private void mutate() {
        String name = pick(CHANGED.stream().filter(files::containsKey).toList());
        List<String> lines = new ArrayList<>(files.get(name).lines().toList());
        if (lines.isEmpty()) {
            return;
        }
        int at = random.nextInt(lines.size());
        String line = lines.get(at);
        int entry = shown.indexOf(entryOf(line));
        switch (random.nextInt(8)) {
            case 0 -> {
                lines.remove(at);
                shown.remove(entryOf(line));
            }
            case 1 -> {
                lines.add(at, line);
                if (entry >= 0) {
                    shown.add(random.nextInt(shown.size()), shown.get(entry));
                }
            }
            case 2 -> {
                lines.add(random.nextInt(lines.size()), lines.remove(at));
                if (entry >= 0) {
                    shown.add(random.nextInt(shown.size()), shown.remove(entry));
                }
            }
            default -> {
                lines.set(at, withOwnHash(withOtherField(line, String.join("\n", files.values()))));
                if (entry >= 0) {
                    shown.set(entry, entryOf(lines.get(at)));
                }
            }
        }
        files.put(
                name,
                name.endsWith(".json")
                        ? String.join("\n", lines)
                        : OperatedVote.lines(lines.stream()));
    }

    private String withOtherField(String line, String all) {
        List<MatchResult> fields = FIELD.matcher(line).results().toList();
        if (fields.isEmpty()) {
            return line.substring(1);
        }
        MatchResult field = pick(fields);
        String key = field.group().substring(0, field.start(1) - field.start());
        String before = line.substring(0, field.start());
        String after = line.substring(field.end());
        String sibling =
                pick(FIELD.matcher(all)
                                .results()
                                .filter(other ->
                                        other.group().startsWith(key)
                                                || other.group(1).length()
                                                        == field.group(1).length())
                                .toList())
                        .group(1);
        return switch (random.nextInt(6)) {
            case 0 -> before + after.replaceFirst("^,", "");
            case 1 -> before + field.group() + "," + key + sibling + after;
            case 2 ->
                    "{"
                            + field.group()
                            + ","
                            + (before + after.replaceFirst("^,", "")).substring(1);
            case 3 ->
                    before
                            + key
                            + field.group(1).replaceFirst("\\w(\"?)$", random.nextInt(10) + "$1")
                            + after;
            // Wherever the line has this value, so that a ballot still agrees with its receipt.
            case 4 -> line.replace(field.group(), key + sibling);
            default -> before + key + sibling + after;
        };
    }

    private static String withOwnHash(String line) {
        Matcher receipt = RECEIPT_HASH.matcher(line);
        return receipt.find()
                ? line.replace(receipt.group(1), Sha256.hex("{" + receipt.group(2)))
                : line;
    }

    private static LogEntry entryOf(String line) {
        Matcher receipt = RECEIPT_HASH.matcher(line);
        return new LogEntry(
                OperatedVote.ID, Sha256.hex(receipt.find() ? "{" + receipt.group(2) : line));
    }

    private <T> T pick(List<T> among) {
        return among.get(random.nextInt(among.size()));
    }
}
