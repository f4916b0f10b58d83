package com.rechain.dao.platform.openapi;

import com.rechain.dao.platform.openapi.DeclaredProblems.Declared;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.Components;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.examples.Example;
import org.eclipse.microprofile.openapi.models.media.MediaType;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;
import org.eclipse.microprofile.openapi.models.responses.APIResponses;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;

/**
 * Describes errors in the OpenAPI document: the {@link Problems} of each operation, and the errors
 * that any request of its kind can cause. Each code gets an example.
 */
final class ErrorResponses {
    private static final String PROBLEM = "Problem";
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";

    /** The errors that Quarkus adds to operations, keyed by the description it gives them. */
    private static final Map<String, ProblemType> QUARKUS_DEFAULTS =
            Map.of(
                    "Bad Request", PlatformProblem.MALFORMED_REQUEST,
                    "Not Authorized", PlatformProblem.UNAUTHENTICATED,
                    "Not Allowed", PlatformProblem.FORBIDDEN);

    private final Map<String, ProblemType> types = new TreeMap<>();
    private final DeclaredProblems declared;
    private final SharedComponents shared;

    ErrorResponses(
            IndexView classes,
            Map<String, MethodInfo> methods,
            List<ProblemType> own,
            SharedComponents shared) {
        Arrays.stream(PlatformProblem.values()).forEach(type -> types.put(type.code(), type));
        own.forEach(type -> types.put(type.code(), type));
        this.declared = new DeclaredProblems(classes, methods, types);
        this.shared = shared;
    }

    void addSchema(Components components) {
        components.addSchema(PROBLEM, problem());
    }

    void describe(String path, Operation operation) {
        Map<Integer, List<Declared>> problems = declared.of(operation.getOperationId());
        for (ProblemType type : common(path, operation)) {
            problems.putIfAbsent(type.status(), List.of(new Declared(type, type.code())));
        }
        Map<String, APIResponse> sorted = new TreeMap<>(operation.getResponses().getAPIResponses());
        problems.forEach((status, named) -> sorted.put(status.toString(), response(named)));
        sorted.putIfAbsent(
                APIResponses.DEFAULT,
                shared.share("other-error", inlineResponse("Any other error", List.of())));
        sorted.keySet().forEach(operation.getResponses()::removeAPIResponse);
        sorted.forEach(operation.getResponses()::addAPIResponse);
    }

    private static List<ProblemType> common(String path, Operation operation) {
        List<ProblemType> common = addedByQuarkus(operation);
        boolean hasBody = operation.getRequestBody() != null;
        // Public routes refuse parameters that they do not know.
        if (hasBody || path.startsWith("/api/") || operation.getParameters() != null) {
            common.add(PlatformProblem.MALFORMED_REQUEST);
        }
        if (hasBody) {
            common.add(PlatformProblem.PAYLOAD_TOO_LARGE);
            common.add(PlatformProblem.UNSUPPORTED_MEDIA_TYPE);
        }
        if (operation.getSecurity() != null && !operation.getSecurity().isEmpty()) {
            common.add(PlatformProblem.UNAUTHENTICATED);
        }
        return common;
    }

    private static List<ProblemType> addedByQuarkus(Operation operation) {
        List<ProblemType> added = new ArrayList<>();
        for (var response : operation.getResponses().getAPIResponses().entrySet()) {
            ProblemType type =
                    QUARKUS_DEFAULTS.get(String.valueOf(response.getValue().getDescription()));
            if (type != null) {
                added.add(type);
            } else if (response.getKey().matches("[45].*")) {
                throw new IllegalArgumentException(
                        "%s: describe the response %s with @Problems"
                                .formatted(operation.getOperationId(), response.getKey()));
            }
        }
        return added;
    }

    /** A response with one code is a shared component; the explanation is on the reference. */
    private APIResponse response(List<Declared> named) {
        String description = named.stream().map(Declared::text).collect(Collectors.joining("; "));
        if (named.size() > 1) {
            return inlineResponse(description, named);
        }
        String code = named.getFirst().type().code();
        APIResponse reference = shared.share(code, inlineResponse(code, named));
        return description.equals(code) ? reference : reference.description(description);
    }

    private APIResponse inlineResponse(String description, List<Declared> named) {
        MediaType media =
                OASFactory.createMediaType().schema(OASFactory.createSchema().ref(PROBLEM));
        for (Declared problem : named) {
            String code = problem.type().code();
            media.addExample(code, shared.share(code, example(problem.type())));
        }
        return OASFactory.createAPIResponse()
                .description(description)
                .content(OASFactory.createContent().addMediaType(Problem.MEDIA_TYPE, media));
    }

    private static Example example(ProblemType type) {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("type", "urn:rechain-dao:problem:" + type.code());
        value.put("title", type.title());
        value.put("status", type.status());
        value.put("detail", "Explains what is wrong with this request.");
        value.put("code", type.code());
        value.put("traceId", TRACE);
        return OASFactory.createExample().value(value);
    }

    private Schema problem() {
        return of(SchemaType.OBJECT, "An error (RFC 9457); some have more fields")
                .addProperty("type", of(SchemaType.STRING, "urn:rechain-dao:problem: and the code"))
                .addProperty("title", of(SchemaType.STRING, "The same for every occurrence"))
                .addProperty("status", of(SchemaType.INTEGER, "The HTTP status"))
                .addProperty(
                        "detail",
                        of(SchemaType.STRING, "What is wrong with this request, for people"))
                .addProperty(
                        "code",
                        of(SchemaType.STRING, "The stable code of the error, for programs")
                                .enumeration(List.copyOf(types.keySet())))
                .addProperty("traceId", of(SchemaType.STRING, "Finds the request in the logs"))
                .addProperty(
                        "errors",
                        of(SchemaType.ARRAY, "The rules that the request breaks")
                                .items(brokenRule()))
                .additionalPropertiesBoolean(true)
                .required(List.of("type", "title", "status", "detail", "code"));
    }

    private static Schema brokenRule() {
        return of(SchemaType.OBJECT, "A rule that the request breaks")
                .addProperty(
                        "field",
                        of(SchemaType.STRING, "Where: a field, a parameter, a header, a line"))
                .addProperty("rule", of(SchemaType.STRING, "The stable name of the rule"))
                .addProperty("message", of(SchemaType.STRING, "What is wrong, for people"))
                .required(List.of("field", "rule", "message"));
    }

    private static Schema of(SchemaType type, String description) {
        return OASFactory.createSchema().addType(type).description(description);
    }
}
