package com.rechain.dao.tally.verify.register;

import com.rechain.dao.tally.verify.register.VoterRoll.Voter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Matches the user's member list ("register") with a vote's voters, by id, then e-mail address,
 * then name, and finds the differences.
 */
final class RegisterMatching {
    private final VoterRoll roll;
    private final Map<String, Person> names;
    private final Set<Person> listed;
    private final Set<Voter> voters;
    private final List<Difference> differences = new ArrayList<>();

    private RegisterMatching(List<Person> register, VoterRoll roll, Map<String, Person> names) {
        this.roll = roll;
        this.names = names;
        listed = new LinkedHashSet<>(register);
        voters = new LinkedHashSet<>(roll.voters());
    }

    /**
     * A person in whom the register and the vote differ.
     *
     * @param listed null if the register does not have the voter
     * @param voter null if the vote does not have the person
     */
    record Difference(@Nullable Person listed, @Nullable Voter voter) {}

    /**
     * @param names the platform's names and e-mail addresses, by id
     */
    static List<Difference> of(List<Person> register, VoterRoll roll, Map<String, Person> names) {
        return new RegisterMatching(register, roll, names).run();
    }

    private List<Difference> run() {
        pair(Person::id, Voter::id);
        pair(Person::id, Voter::wallet);
        // Match by e-mail or name only without an id, or a namesake could pass for the member.
        pair(
                person -> person.id().isEmpty() ? person.email() : "",
                voter -> known(voter, Person::email));
        pair(
                person -> person.id().isEmpty() ? Person.nameKey(person.name()) : "",
                voter -> Person.nameKey(known(voter, Person::name)));
        // An invitee has another id in each vote.
        pair(
                person -> Person.nameKey(person.name()),
                voter -> voter.isInvitee() ? Person.nameKey(known(voter, Person::name)) : "");
        listed.stream()
                .filter(RegisterMatching::mayVote)
                .forEach(person -> differences.add(new Difference(person, null)));
        voters.stream()
                .filter(voter -> voter.weight().signum() > 0)
                .forEach(voter -> differences.add(new Difference(null, voter)));
        return differences;
    }

    /** Among people with the same key, those of equal weight are paired first. */
    private void pair(Function<Person, String> ofPerson, Function<Voter, String> ofVoter) {
        Map<String, List<Voter>> byKey = voters.stream().collect(Collectors.groupingBy(ofVoter));
        byKey.remove("");
        for (boolean mustAgree : List.of(true, false)) {
            for (Person person : List.copyOf(listed)) {
                byKey.getOrDefault(ofPerson.apply(person), List.of()).stream()
                        .filter(voter ->
                                voters.contains(voter) && (!mustAgree || agree(person, voter)))
                        .findFirst()
                        .ifPresent(voter -> recordMatch(person, voter));
            }
        }
    }

    private void recordMatch(Person person, Voter voter) {
        listed.remove(person);
        voters.remove(voter);
        if (!agree(person, voter)) {
            differences.add(new Difference(person, voter));
        }
    }

    private boolean agree(Person person, Voter voter) {
        BigDecimal weight = person.weight();
        return voter.status() == VoterRoll.Status.EXCLUDED
                || (weight == null || roll.countsHeads()
                        ? mayVote(person) == (voter.weight().signum() > 0)
                        : weight.compareTo(voter.weight()) == 0);
    }

    private String known(Voter voter, Function<Person, String> field) {
        return Optional.ofNullable(names.get(voter.id())).map(field).orElse("");
    }

    private static boolean mayVote(Person person) {
        return person.weight() == null || person.weight().signum() > 0;
    }
}
