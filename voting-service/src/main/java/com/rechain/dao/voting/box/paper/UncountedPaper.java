package com.rechain.dao.voting.box.paper;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The paper ballots that were left out of a count, for the public log.
 *
 * @param removedRows the voters who had a row on the sheet but are not on a confirmed one
 * @param waivedBy the officers who decided to count without paper, starting with the one who asked
 */
public record UncountedPaper(Set<UUID> removedRows, List<UUID> waivedBy) {

    /** The record for a sheet that never had a row. */
    public static UncountedPaper ofUnused(@Nullable UUID waivedBy) {
        return new UncountedPaper(Set.of(), Stream.ofNullable(waivedBy).toList());
    }
}
