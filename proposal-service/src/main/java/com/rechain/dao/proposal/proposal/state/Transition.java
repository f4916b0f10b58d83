package com.rechain.dao.proposal.proposal.state;

import java.util.Locale;

/** The kinds of changes to a proposal, for observers of {@link ProposalChanged} and for metrics. */
public enum Transition {
    /** A draft was created. */
    DRAFTED,
    EDITED,
    /** A draft was deleted. */
    DISCARDED,
    /** Its content was frozen, so that other members can sign. */
    SIGNING,
    /** A signature was added or removed. */
    SIGNED,
    PUBLISHED,
    /** The electorate of its vote was frozen. */
    READY,
    /** The start of its vote was announced. */
    STARTED,
    /** The end of its vote was moved, to a later or an earlier time. */
    EXTENDED,
    /** A candidate has withdrawn. */
    CANDIDATE_WITHDRAWN,
    /** People have to check the result of its vote. */
    HELD,
    CANCELED,
    /** The result of its vote was certified. */
    CONCLUDED,
    /** Its last action was done. */
    EXECUTED,
    /** An action has failed. */
    FALTERED,
    VETOED,
    /** Its deadline passed before all actions were done. */
    EXPIRED;

    /** Whether other users than the author can see the change. */
    public boolean isPublic() {
        return switch (this) {
            case DRAFTED, EDITED, DISCARDED -> false;
            case SIGNING,
                    SIGNED,
                    PUBLISHED,
                    READY,
                    STARTED,
                    EXTENDED,
                    CANDIDATE_WITHDRAWN,
                    HELD,
                    CANCELED,
                    CONCLUDED,
                    EXECUTED,
                    FALTERED,
                    VETOED,
                    EXPIRED ->
                    true;
        };
    }

    /** The name of this transition in metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
