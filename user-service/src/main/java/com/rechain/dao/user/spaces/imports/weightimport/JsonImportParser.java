package com.rechain.dao.user.spaces.imports.weightimport;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import com.rechain.dao.user.spaces.imports.list.upload.LineErrors;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parses the items of an import in JSON, and refuses an import with too many. */
final class JsonImportParser {
    static final int MAX_LINES = 50_000;

    private final List<WeightLine> lines = new ArrayList<>();
    private final LineErrors errors = new LineErrors();

    /** Adds the next line, or its errors. */
    void add(
            String place,
            PersonReference.Kind kind,
            @Nullable String name,
            @Nullable String weight) {
        if (lines.size() >= MAX_LINES) {
            throw new ProblemException(
                    PlatformProblem.PAYLOAD_TOO_LARGE.with(
                            "An import can have at most %d lines. Send the others in another import."
                                    .formatted(MAX_LINES)));
        }
        Optional<PersonReference> member =
                name == null ? Optional.empty() : PersonReference.parse(kind, Cells.trim(name));
        Optional<Weight> parsed =
                weight == null ? Optional.empty() : Weight.parse(Cells.trim(weight));
        if (member.isEmpty()) {
            String expected = "must name a member by %s, such as %s";
            errors.add(
                    place,
                    kind.field(),
                    expected.formatted(kind.field(), kind.example()) + Cells.insteadOf(name));
        }
        if (parsed.isEmpty()) {
            errors.add(
                    place,
                    "weight",
                    "must have a whole number of up to 38 digits as weight, such as 250"
                            + Cells.insteadOf(weight));
        }
        if (member.isPresent() && parsed.isPresent()) {
            lines.add(new WeightLine(place, member.get(), parsed.get()));
        }
    }

    void refuse(String place, String rule, String message) {
        errors.add(place, rule, message);
    }

    /**
     * All lines.
     *
     * @throws ProblemException {@code malformed-request} if any of them is not valid
     */
    List<WeightLine> finish() {
        if (!errors.isEmpty()) {
            throw new ProblemException(errors.problem(ListPurpose.WEIGHTS.consequence()));
        }
        if (lines.isEmpty()) {
            throw new ProblemException(
                    PlatformProblem.MALFORMED_REQUEST.with(
                            "The import has no lines. Send at least one member with a weight."));
        }
        return lines;
    }
}
