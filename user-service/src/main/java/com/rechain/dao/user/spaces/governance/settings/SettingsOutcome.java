package com.rechain.dao.user.spaces.governance.settings;

import com.rechain.dao.platform.problem.Problem;

/** The result of changing settings. */
public sealed interface SettingsOutcome {
    record Set(SettingsView settings) implements SettingsOutcome {}

    /** The settings have changed since the caller read them. */
    record Stale() implements SettingsOutcome {}

    /** The caller's role does not allow it. */
    record NotAllowed() implements SettingsOutcome {}

    /** Only a proposal can change these settings. */
    record OnlyByProposal() implements SettingsOutcome {}

    /** The changed settings are not valid; {@code why} is a human-readable reason. */
    record Invalid(String why) implements SettingsOutcome {}

    /** No member could publish a proposal any more, or the voting rules are not valid. */
    record Refused(Problem problem) implements SettingsOutcome {}

    /** There is no such space, or the caller may not see it. */
    record UnknownSpace() implements SettingsOutcome {}
}
