package com.rechain.dao.voting.log.store;

import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.SignedNote;
import org.jspecify.annotations.Nullable;

/** A checkpoint (size and root hash of the public log), and the signed text that publishes it. */
public record SignedCheckpoint(Checkpoint checkpoint, SignedNote note) {
    public static SignedCheckpoint of(SignedNote note) {
        return new SignedCheckpoint(
                Checkpoint.in(note).orElseThrow(() -> damaged(note.text())), note);
    }

    static @Nullable SignedCheckpoint stored(@Nullable String note) {
        return note == null ? null : of(SignedNote.parse(note).orElseThrow(() -> damaged(note)));
    }

    public String origin() {
        return checkpoint.origin();
    }

    public long size() {
        return checkpoint.size();
    }

    private static IllegalStateException damaged(String note) {
        return new IllegalStateException("This stored checkpoint is damaged: " + note);
    }
}
