package com.rechain.dao.platform.openapi;

import com.rechain.dao.platform.problem.ProblemType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;

/** Reads the {@link Problems} annotations of API operations, and resolves their codes. */
final class DeclaredProblems {
    /** An error of an operation. The text begins with its code. */
    record Declared(ProblemType type, String text) {}

    private final IndexView classes;
    private final Map<String, ProblemType> catalogue;
    private final Map<String, MethodInfo> methods;

    DeclaredProblems(
            IndexView classes,
            Map<String, MethodInfo> methods,
            Map<String, ProblemType> catalogue) {
        this.classes = classes;
        this.catalogue = catalogue;
        this.methods = methods;
    }

    /** The errors of an operation by their status, in a map that the caller may change. */
    Map<Integer, List<Declared>> of(String operationId) {
        Map<Integer, List<Declared>> problems = new HashMap<>();
        MethodInfo method = methods.get(operationId);
        if (method != null) {
            problems.putAll(on(method.declaringClass(), operationId));
            problems.putAll(on(method, operationId));
        }
        return problems;
    }

    private Map<Integer, List<Declared>> on(AnnotationTarget target, String operationId) {
        return target.declaredAnnotationsWithRepeatable(Problems.class, classes).stream()
                .flatMap(annotation -> Arrays.stream(annotation.value().asStringArray()))
                .map(text -> read(text, operationId))
                .collect(Collectors.groupingBy(problem -> problem.type().status()));
    }

    private Declared read(String text, String operationId) {
        String code = text.split("[:,]", 2)[0];
        ProblemType type = catalogue.get(code);
        if (type == null) {
            throw new IllegalArgumentException(
                    "@Problems of %s: \"%s\" is not in this service's catalogue of errors"
                            .formatted(operationId, code));
        }
        return new Declared(type, text);
    }
}
