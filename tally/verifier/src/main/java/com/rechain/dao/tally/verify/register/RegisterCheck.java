package com.rechain.dao.tally.verify.register;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.register.RegisterMatching.Difference;
import com.rechain.dao.tally.verify.register.VoterRoll.Voter;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Compares an archive's voters with the user's member list ("register"), and exports them. */
public final class RegisterCheck {
    private final List<Person> register;
    private final Map<String, Person> names = new HashMap<>();
    private final @Nullable Path voterFile;

    /** Asks the platform for names. */
    public interface NameSource {
        /** The names of the people of a vote, by their ids; none if there is no auditor's link. */
        Map<String, String> of(UUID voteId) throws RegisterException, InterruptedException;
    }

    /**
     * Reads the lists immediately, so that a mistake in them shows before a long check.
     *
     * @param nameFile a list with ids and names
     * @param voterFile the file to write
     */
    public RegisterCheck(
            @Nullable String registerFile, @Nullable String nameFile, @Nullable Path voterFile)
            throws RegisterException {
        this.voterFile = voterFile;
        register = registerFile == null ? List.of() : PeopleFile.read(registerFile, true);
        if (nameFile != null) {
            PeopleFile.read(nameFile, false).stream()
                    .filter(one -> !one.id().isEmpty())
                    .forEach(one -> names.put(one.id(), one));
            if (names.isEmpty()) {
                throw new RegisterException(
                        nameFile
                                + " has no column userId or voterId. Take the export of members, or the list from an auditor's page.");
            }
        }
    }

    /** Call it only for an archive without discrepancies. */
    public void run(Archive archive, NameSource platform, Findings findings)
            throws RegisterException, InterruptedException {
        List<VoterRoll> rolls = VoterRoll.allOf(archive);
        for (VoterRoll roll : rolls) {
            platform.of(roll.voteId())
                    .forEach(
                            (id, name) -> names.putIfAbsent(id, new Person(0, id, name, "", null)));
        }
        if (!register.isEmpty()) {
            compare(rolls, findings);
        }
        if (voterFile != null) {
            write(rolls, voterFile);
            findings.note(
                    "%s lists who could vote, and who has voted.%s",
                    voterFile, names.isEmpty() ? " For names, add --names." : "");
        }
        if (!names.isEmpty()) {
            findings.caveat("Names are the platform's word: the log has only ids and weights.");
        }
    }

    private void compare(List<VoterRoll> rolls, Findings findings) throws RegisterException {
        if (rolls.isEmpty()) {
            findings.caveat("No vote has a result, so the register was not compared.");
            return;
        }
        if (names.isEmpty() && register.stream().allMatch(person -> person.id().isEmpty())) {
            throw new RegisterException(
                    "The register has no ids, and the archive has no names. Add --names with the export of members, or give an auditor's link as the address.");
        }
        if (register.getFirst().weight() == null) {
            findings.caveat("The register has no column 'weight', so weights were not compared.");
        }
        int differing = 0;
        for (VoterRoll roll : rolls) {
            List<Difference> differences = RegisterMatching.of(register, roll, names);
            findings.note(
                    "Register and voters of \"%s\": %s%s",
                    roll.title(),
                    differences.isEmpty()
                            ? "the same"
                            : differences.size()
                                    + (differences.size() == 1 ? " difference" : " differences"),
                    roll.countsHeads()
                            ? " (one vote for each member, so weights are not compared)"
                            : "");
            differences.forEach(difference -> findings.note("  %s", describe(difference)));
            differing += differences.size();
        }
        if (differing > 0) {
            findings.cannotProve("that its voters are right: they differ from your register");
        }
    }

    private String describe(Difference difference) {
        Person listed = difference.listed();
        Voter voter = difference.voter();
        String inRegister =
                listed == null
                        ? ""
                        : "%s, line %d%s"
                                .formatted(
                                        listed.label(),
                                        listed.line(),
                                        listed.weight() == null
                                                ? ""
                                                : ", weight " + listed.weight().toPlainString());
        if (voter == null) {
            return "MISSING  " + inRegister + ": could not vote";
        }
        String inVote =
                "weight %s, %s".formatted(voter.weight().toPlainString(), voter.status().text());
        return listed == null
                ? "ADDED    %s: not in the register; %s"
                        .formatted((nameOf(voter) + " (" + voter.id() + ")").strip(), inVote)
                : "WEIGHT   %s: the vote has %s".formatted(inRegister, inVote);
    }

    private void write(List<VoterRoll> rolls, Path file) throws RegisterException {
        try (Writer out = Files.newBufferedWriter(file, UTF_8)) {
            out.write("\uFEFF" + Csv.line("vote", "voterId", "name", "weight", "status"));
            for (VoterRoll roll : rolls) {
                for (Voter voter : roll.voters()) {
                    out.write(
                            Csv.line(
                                    roll.title(),
                                    voter.id(),
                                    nameOf(voter),
                                    CsvWeights.write(voter.weight()),
                                    voter.status().text()));
                }
            }
        } catch (IOException e) {
            throw new RegisterException(file + " cannot be written: " + e);
        }
    }

    private String nameOf(Voter voter) {
        return Optional.ofNullable(names.get(voter.id())).map(Person::name).orElse(voter.wallet());
    }
}
