package com.rechain.dao.voting.casting;

import com.rechain.dao.tally.json.Fault;

/** The result of previewing a ballot: what casting it would do, or why it is invalid. */
public sealed interface PreviewOutcome {
    record Invalid(Fault broken) implements PreviewOutcome {}

    record Previewed(BallotPreview preview) implements PreviewOutcome {}
}
