package com.rechain.dao.platform.openapi;

import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.Components;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.examples.Example;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;

/** Moves what OpenAPI operations have in common to components, and returns references. */
final class SharedComponents {
    private final Map<String, APIResponse> responses = new TreeMap<>();
    private final Map<String, Example> examples = new TreeMap<>();
    private final Map<String, Parameter> parameters = new TreeMap<>();

    APIResponse share(String code, APIResponse response) {
        responses.put(name(code), response);
        return OASFactory.createAPIResponse().ref(name(code));
    }

    Example share(String code, Example example) {
        examples.put(name(code), example);
        return OASFactory.createExample().ref(name(code));
    }

    /** Shares repeated parameters. If several variants have one name, the commonest wins. */
    void shareParameters(List<Operation> operations) {
        List<Operation> withParameters =
                operations.stream().filter(each -> each.getParameters() != null).toList();
        Map<List<?>, List<Parameter>> uses =
                withParameters.stream()
                        .flatMap(each -> each.getParameters().stream())
                        .collect(
                                Collectors.groupingBy(
                                        SharedComponents::fields,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        uses.values().stream()
                .filter(equal -> equal.size() > 1)
                .sorted(Comparator.comparingInt(List::size))
                .map(List::getFirst)
                .forEach(parameter -> parameters.put(name(parameter.getName()), parameter));
        for (Operation operation : withParameters) {
            operation.setParameters(
                    operation.getParameters().stream().map(this::referenceIfShared).toList());
        }
    }

    void addTo(Components components) {
        responses.forEach(components::addResponse);
        examples.forEach(components::addExample);
        parameters.forEach(components::addParameter);
    }

    private Parameter referenceIfShared(Parameter parameter) {
        String name = name(parameter.getName());
        Parameter shared = parameters.get(name);
        return shared != null && fields(shared).equals(fields(parameter))
                ? OASFactory.createParameter().ref(name)
                : parameter;
    }

    /** The published fields, without the declaring method that the scanner also records. */
    private static List<?> fields(Parameter parameter) {
        return Arrays.asList(
                parameter.getName(),
                parameter.getIn(),
                parameter.getDescription(),
                parameter.getRequired(),
                parameter.getDeprecated(),
                parameter.getAllowEmptyValue(),
                parameter.getAllowReserved(),
                parameter.getStyle(),
                parameter.getExplode(),
                parameter.getSchema(),
                parameter.getContent(),
                parameter.getExample(),
                parameter.getExamples());
    }

    /** Turns {@code not-found} into {@code NotFound}. */
    private static String name(String words) {
        return Arrays.stream(words.split("-"))
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
    }
}
