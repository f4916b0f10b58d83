package com.rechain.dao.platform.http.problem;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import jakarta.validation.constraints.AssertTrue;
import java.lang.annotation.Annotation;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Turns broken constraints into a problem that lists fields and rules in a stable order. */
final class ConstraintProblems {
    private static final int MAX_IN_DETAIL = 3;

    private ConstraintProblems() {}

    static Problem of(ConstraintViolationException e) {
        List<FieldError> errors =
                e.getConstraintViolations().stream()
                        .map(ConstraintProblems::error)
                        .sorted(
                                Comparator.comparing(FieldError::field)
                                        .thenComparing(FieldError::rule)
                                        .thenComparing(FieldError::message))
                        .toList();
        return PlatformProblem.MALFORMED_REQUEST.with(detail(errors)).because(errors);
    }

    /** The first errors as one sentence, for people who read only the detail. */
    private static String detail(List<FieldError> errors) {
        return errors.stream()
                .limit(MAX_IN_DETAIL)
                .map(error -> error.field() + " " + error.message())
                .collect(Collectors.joining("; ", "", "."));
    }

    private static FieldError error(ConstraintViolation<?> violation) {
        Class<? extends Annotation> rule =
                violation.getConstraintDescriptor().getAnnotation().annotationType();
        return new FieldError(
                field(violation.getPropertyPath(), rule == AssertTrue.class),
                kebab(rule.getSimpleName()),
                violation.getMessage());
    }

    /**
     * The path of a field, without the names of the method and the body parameter, which mean
     * nothing to a caller.
     *
     * @param isCrossField whether the last step is a check of several fields together, not a field
     */
    private static String field(Path path, boolean isCrossField) {
        List<Path.Node> nodes = StreamSupport.stream(path.spliterator(), false).toList();
        List<Path.Node> visible =
                nodes.stream().filter(node -> node.getKind() != ElementKind.METHOD).toList();
        boolean withinBody =
                visible.size() > 1 && visible.getFirst().getKind() == ElementKind.PARAMETER;
        List<String> steps =
                visible.stream().skip(withinBody ? 1 : 0).map(Path.Node::toString).toList();
        List<String> fields = isCrossField ? steps.subList(0, steps.size() - 1) : steps;
        return fields.isEmpty() ? "body" : String.join(".", fields);
    }

    /** {@code NotBlank} is {@code not-blank}. */
    private static String kebab(String name) {
        return name.replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }
}
