package com.rechain.dao.proposal.proposal.content;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Derives the content of a follow-up vote (a runoff, a repeat, or a copied agenda item) from that
 * of the earlier vote.
 */
public final class FollowUpContent {

    private FollowUpContent() {}

    /** A copy with only these choices. An election's text also loses the removed candidates. */
    public static Wording withChoices(List<String> remaining, Wording before, boolean isElection) {
        List<String> removed =
                before.choices().stream().filter(name -> !remaining.contains(name)).toList();
        return new Wording(
                before.title(),
                isElection && !removed.isEmpty()
                        ? CandidateSections.without(removed, before.body())
                        : before.body(),
                before.system(),
                remaining,
                before.labels(),
                before.rules(),
                before.startsAt(),
                before.endsAt(),
                before.plan());
    }

    /** The numbers, from 1, of the choices whose candidates withdrew in an earlier vote. */
    public static List<Integer> withdrawnAmong(List<String> choices, List<String> withdrawn) {
        return IntStream.rangeClosed(1, choices.size())
                .filter(number -> withdrawn.contains(choices.get(number - 1)))
                .boxed()
                .toList();
    }
}
