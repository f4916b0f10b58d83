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
 * People who are to be told about a vote: the accounts and the invitees of one range of ids.
 *
 * @param next the value of {@code after} for the next page; null on the last page
 */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record RecipientPage(
        List<UUID> voters, List<UnclaimedInvitee> invitees, @Nullable UUID next) {
    /** The first {@code limit} of both lists together. Each was read with {@code limit + 1}. */
    static RecipientPage of(List<UUID> voters, List<UnclaimedInvitee> invitees, int limit) {
        if (voters.size() + invitees.size() <= limit) {
            return new RecipientPage(voters, invitees, null);
        }
        // As text, ids have the order of the database.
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
