package com.rechain.dao.user.spaces.governance.settings;

import com.rechain.dao.platform.problem.Problem;

/** The result of changing settings. */
public sealed interface SettingsOutcome {
    /** These are the settings now. */
    record Set(SettingsView settings) implements SettingsOutcome {}

    /** The settings have changed since the caller read them. */
    record Stale() implements SettingsOutcome {}

    /** The caller's role does not allow it. */
    record NotAllowed() implements SettingsOutcome {}

    /** Only a proposal can change these settings. */
    record OnlyByProposal() implements SettingsOutcome {}

    /** The result of the change is not valid; {@code why} tells people the reason. */
    record Invalid(String why) implements SettingsOutcome {}

    /** The space would lock itself out, or the rules are not valid for a vote. */
    record Refused(Problem problem) implements SettingsOutcome {}

    /** There is no such space, or the caller may not see it. */
    record UnknownSpace() implements SettingsOutcome {}
}
