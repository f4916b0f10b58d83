package com.rechain.dao.tally.verify.hostile;

import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedReceipt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Archives that anyone can make of an honest vote, without the key of the log. */
final class ForgedFiles {
    private static final String PAGE = "README.html";
    private static final String NOT_SHOWN = "does not show this vote";

    private final List<HostileCase> all = new ArrayList<>();
    private final OperatedVote vote =
            ForgedArchives.voted(new OperatedVote(new SignedLog(), "{}")).certify();

    static List<HostileCase> all() {
        ForgedFiles cases = new ForgedFiles();
        cases.keys();
        cases.pages();
        cases.twoReadings();
        return cases.all;
    }

    private void keys() {
        add(
                "signed-by-anyone",
                "no valid signature by a key that you gave",
                "not-in-log",
                files ->
                        files.putAll(
                                new OperatedVote(new SignedLog(), "{}")
                                        .open()
                                        .cast(OperatedVote.ADA, "1")
                                        .certify()
                                        .files()));
        add(
                "key-of-receipts-added",
                "a key that the platform does not publish",
                "not-in-log",
                files ->
                        files.merge(
                                "keys.txt",
                                NoteKey.of(SignedReceipt.KEY_NAME, new byte[32]) + "\n",
                                String::concat));
    }

    private void pages() {
        add(
                "page-with-another-outcome",
                NOT_SHOWN,
                "page",
                replacing(PAGE, "<i class=\"DEFEATED", "<i class=\"SUCCEEDED"));
        add("page-with-other-words", NOT_SHOWN, "page", replacing(PAGE, "Rejected", "Accepted"));
        add(
                "page-under-a-second-name",
                NOT_SHOWN,
                "page",
                files ->
                        files.put(
                                ".DS_Store|" + PAGE,
                                files.remove(PAGE).replace("Rejected", "Accepted")));
    }

    private void twoReadings() {
        add(
                "receipt-with-a-further-field",
                "does not have its hash",
                "ballot",
                replacing("ballots.jsonl", "\"castAt\"", "\"also\":1,\"castAt\""));
        add(
                "field-twice",
                "ballots.jsonl, line 1, cannot be read",
                "unreadable",
                replacing("ballots.jsonl", "{\"voterId\"", "{\"choice\":3,\"voterId\""));
        add(
                "file-twice",
                "two files of this name",
                "unreadable",
                files ->
                        files.put(
                                "Result.json",
                                files.get("result.json").replace("DEFEATED", "SUCCEEDED")));
    }

    private static Consumer<Map<String, String>> replacing(String file, String text, String by) {
        return files -> files.put(file, files.get(file).replace(text, by));
    }

    private void add(String name, String says, String page, Consumer<Map<String, String>> change) {
        Map<String, String> files = vote.files();
        change.accept(files);
        all.add(
                HostileCase.of("auditor-" + name, says, page, vote.log)
                        .answering(HostileCase.ARCHIVE, HostileCase.zip(files)));
    }
}
