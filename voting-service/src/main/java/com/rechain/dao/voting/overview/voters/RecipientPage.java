package com.rechain.dao.voting.overview.voters;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.voting.box.electorate.invitee.UnclaimedInvitee;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A page of people to notify about a vote: the accounts and invitees in one range of ids.
 *
 * @param next the value of {@code after} for the next page; null on the last page
 */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record RecipientPage(
        List<UUID> voters, List<UnclaimedInvitee> invitees, @Nullable UUID next) {
    /** Merges both lists and keeps the first {@code limit}. Read each with {@code limit + 1}. */
    static RecipientPage of(List<UUID> voters, List<UnclaimedInvitee> invitees, int limit) {
        if (voters.size() + invitees.size() <= limit) {
            return new RecipientPage(voters, invitees, null);
        }
        // Ids sort as text in the same order as in the database.
        List<UUID> first =
                Stream.concat(voters.stream(), invitees.stream().map(UnclaimedInvitee::id))
                        .sorted(Comparator.comparing(UUID::toString))
                        .limit(limit)
                        .toList();
        Set<UUID> listed = Set.copyOf(first);
        return new RecipientPage(
                voters.stream().filter(listed::contains).toList(),
                invitees.stream().filter(one -> listed.contains(one.id())).toList(),
                first.getLast());
    }
}
