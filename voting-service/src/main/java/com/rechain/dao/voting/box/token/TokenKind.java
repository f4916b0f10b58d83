package com.rechain.dao.voting.box.token;

import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.voting.box.kind.FreezeQueue;
import com.rechain.dao.voting.box.kind.VoteKind;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A vote of the holders of a token on a blockchain, who sign their ballots with wallets. */
public enum TokenKind implements VoteKind {
    INSTANCE;

    private static final Set<String> VOTER_FIELDS = Set.of("voter");

    @Override
    public FreezeQueue freezeLane() {
        return FreezeQueue.HOLDERS;
    }

    @Override
    public Set<String> voterFields() {
        return VOTER_FIELDS;
    }

    @Override
    public boolean sortsBallotsByWeight() {
        return true;
    }

    @Override
    public int minArchiveFormat() {
        return ArchiveFile.TOKEN_FORMAT;
    }

    /** The signature of a contract wallet makes a line up to 16 KB longer. */
    @Override
    public int archivePageSize() {
        return 200;
    }

    @Override
    public void addWalletCell(List<@Nullable Object> row, @Nullable String cell) {
        row.add(cell);
    }
}
