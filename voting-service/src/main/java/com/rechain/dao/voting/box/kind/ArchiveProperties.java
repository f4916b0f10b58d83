package com.rechain.dao.voting.box.kind;

import com.rechain.dao.tally.record.ArchiveFile;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a kind of vote is archived and exported. The defaults describe an ordinary vote. */
public interface ArchiveProperties {
    /** Throws a problem if the vote can never have an archive. */
    default void requireArchivable() {}

    /** The oldest archive format that can describe this kind of vote. */
    default int minArchiveFormat() {
        return ArchiveFile.FORMAT;
    }

    /** How many ballots are read with one query. */
    default int archivePageSize() {
        return 5_000;
    }

    /** Appends the column of wallet addresses to a row of the ballot export, if it has one. */
    default void addWalletCell(List<@Nullable Object> row, @Nullable String cell) {}
}
