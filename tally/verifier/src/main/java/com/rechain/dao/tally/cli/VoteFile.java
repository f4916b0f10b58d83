package com.rechain.dao.tally.cli;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.system.VotingSystem;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts a vote file; {@code docs/formats/vote-file.md} describes the format. Ballots are counted
 * while they are read, so a file can be larger than the memory. If the ballots come before the
 * rest, the file is read twice.
 */
final class VoteFile {
    private @Nullable List<String> choices;
    private @Nullable Rules rules;
    private @Nullable Eligibility eligible;
    private @Nullable BallotCounter counter;
    private @Nullable Sums urn;
    private boolean hasSkippedBallots;

    private VoteFile() {}

    /** Opens the file at its beginning. */
    interface Source {
        InputStream open() throws IOException;
    }

    static CountResult count(Source source) throws BadFileException, IOException {
        VoteFile file = new VoteFile();
        file.read(source);
        if (file.counter == null && file.hasSkippedBallots && file.hasTerms()) {
            file.read(source);
        }
        return file.counted();
    }

    private void read(Source source) throws BadFileException, IOException {
        try (InputStream in = source.open();
                JsonParser json = StrictJson.stream(in)) {
            try {
                read(json);
            } catch (JsonProcessingException e) {
                throw new BadFileException(StrictJson.sentence(e, json));
            }
        }
    }

    private void read(JsonParser json) throws BadFileException, IOException {
        JsonToken first = json.nextToken();
        if (first != JsonToken.START_OBJECT) {
            throw new BadFileException(
                    first == null ? "The file is empty." : "The file must contain a JSON object.");
        }
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "choices" -> choices = VoteFileFields.choices(StrictJson.tree(json));
                case "rules" -> rules = VoteFileFields.rules(StrictJson.tree(json));
                case "eligible" -> eligible = VoteFileFields.eligible(StrictJson.tree(json));
                case "urn" -> urn = VoteFileFields.urn(StrictJson.tree(json));
                case "ballots" -> ballots(json);
                default ->
                        throw BadFileException.at(
                                field,
                                "This field is not known. Use only choices, rules, eligible, ballots, urn.");
            }
        }
        if (json.nextToken() != null) {
            throw new BadFileException("The file must end after the JSON object.");
        }
    }

    private void ballots(JsonParser json) throws BadFileException, IOException {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            throw BadFileException.at("ballots", "A list of ballots is expected.");
        }
        if (choices == null || rules == null || eligible == null) {
            // The ballots come before the rules, so count them on a second pass over the file.
            json.skipChildren();
            hasSkippedBallots = true;
            return;
        }
        counter = new BallotCounter(rules, eligible, options(choices, rules), "ballots[%d]");
        while (json.nextToken() != JsonToken.END_ARRAY) {
            counter.add(StrictJson.tree(json));
        }
    }

    private boolean hasTerms() {
        return choices != null && rules != null && eligible != null;
    }

    private CountResult counted() throws BadFileException {
        if (counter == null && !hasSkippedBallots) {
            throw missing("ballots");
        }
        if (choices == null) {
            throw missing("choices");
        }
        if (counter == null) {
            throw missing(rules == null ? "rules" : "eligible");
        }
        if (urn != null) {
            counter.addUrn(urn);
        }
        return counter.result(choices);
    }

    static int options(List<String> choices, Rules rules) throws BadFileException {
        if (VotingSystem.of(rules.system()).checkOptions(choices.size(), rules)
                instanceof Parsed.Refused<Integer>(var faults)) {
            throw BadFileException.at(faults.getFirst().place(), faults.getFirst().message());
        }
        return choices.size();
    }

    private static BadFileException missing(String field) {
        return BadFileException.at(field, "This field is required.");
    }
}
