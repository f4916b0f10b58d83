package com.rechain.dao.voting.casting;

import com.rechain.dao.tally.json.Fault;

/** The result of a preview. */
public sealed interface PreviewOutcome {
    record Invalid(Fault broken) implements PreviewOutcome {}

    record Previewed(BallotPreview preview) implements PreviewOutcome {}
}
