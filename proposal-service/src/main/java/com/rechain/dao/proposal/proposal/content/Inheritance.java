package com.rechain.dao.proposal.proposal.content;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Derives the wording of a vote that follows another: a runoff, a repeat, or the copy of an item.
 * It has everything of the earlier wording, apart from what its caller replaces.
 */
public final class Inheritance {

    private Inheritance() {}

    /** The wording with only these choices. An election loses the others' photos and statements. */
    public static Wording among(List<String> left, Wording before, boolean isElection) {
        List<String> out = before.choices().stream().filter(name -> !left.contains(name)).toList();
        return new Wording(
                before.title(),
                isElection && !out.isEmpty()
                        ? CandidateSections.without(out, before.body())
                        : before.body(),
                before.system(),
                left,
                before.labels(),
                before.rules(),
                before.startsAt(),
                before.endsAt(),
                before.plan());
    }

    /** The numbers, from 1, of those choices that have withdrawn in an earlier vote. */
    public static List<Integer> withdrawnAmong(List<String> choices, List<String> withdrawn) {
        return IntStream.rangeClosed(1, choices.size())
                .filter(number -> withdrawn.contains(choices.get(number - 1)))
                .boxed()
                .toList();
    }
}
