package com.rechain.dao.tally.api;

import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import java.util.List;
import java.util.stream.Collectors;

/** Thrown for rules, options, ballots or totals that are not valid. */
public final class InvalidInputException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final transient List<Fault> faults;

    private record FaultProblem(String path, String code, String message) implements Problem {}

    InvalidInputException(List<Fault> faults) {
        super(
                faults.stream()
                        .map(InvalidInputException::describe)
                        .collect(Collectors.joining(" ")));
        this.faults = faults;
    }

    static InvalidInputException at(String path, String code, String message) {
        return new InvalidInputException(List.of(new Fault(path, code, message)));
    }

    static <T> T valueOf(Parsed<T> parsed) {
        if (parsed instanceof Parsed.Refused<T>(var faults)) {
            throw new InvalidInputException(faults);
        }
        return parsed.orElseThrow();
    }

    private static String describe(Fault fault) {
        return fault.place().isEmpty() ? fault.message() : fault.place() + ": " + fault.message();
    }

    /** Returns the reasons why the input was refused. The list is never empty. */
    public List<Problem> problems() {
        return faults.stream()
                .<Problem>map(
                        fault -> new FaultProblem(fault.place(), fault.rule(), fault.message()))
                .toList();
    }
}
