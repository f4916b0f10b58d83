package com.rechain.dao.proposal.proposal.content;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.tally.json.Fault;
import java.util.List;

/** Builds the validation errors for the {@code rules} field of a proposal. */
public final class RuleErrors {
    private static final String FIELD = "rules";

    private RuleErrors() {}

    /** Converts the {@code faults} that the tally library found in the rules to field errors. */
    public static List<FieldError> of(List<Fault> faults) {
        return faults.stream()
                .map(fault ->
                        new FieldError(
                                fault.place().isEmpty() ? FIELD : FIELD + "." + fault.place(),
                                fault.rule(),
                                fault.message()))
                .toList();
    }

    /** The error of rules that ask for a runoff and cannot have one. */
    public static FieldError runoffImpossible() {
        return new FieldError(
                "rules.ties",
                "runoff",
                "A runoff has fewer options, and these rules do not work with fewer options. Choose another rule for ties.");
    }

    /** The error of rules that work only in a meeting. */
    public static FieldError meetingNeeded() {
        return new FieldError(
                FIELD,
                "meeting-only",
                "Only a meeting has paper, delegation.mostOwners and the bases PRESENT and PRESENT_WEIGHT. Leave them out.");
    }
}
