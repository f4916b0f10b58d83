package com.rechain.dao.platform.http.request;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Response;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.Nullable;

/**
 * Refuses query parameters that a public route does not know, filters without a value, and several
 * values where one is expected. Ignoring them would return a plausible but wrong result.
 */
public class QueryParameterFilter {
    private static final String PUBLIC_API = "/api/";

    /**
     * Parameters that may be in shared links. Names with an underscore are used to bypass caches.
     */
    private static final Pattern IGNORED = Pattern.compile("_.*|utm_.+|[a-z]+clid");

    /**
     * Parameters that may be empty: then they mean the first page, the default order, or any text.
     */
    private static final Set<String> MAY_BE_EMPTY = Set.of("cursor", "limit", "sort", "q");

    private final Map<Method, SortedMap<String, Boolean>> known = new ConcurrentHashMap<>();

    /** Refuses the request if a parameter is unknown or empty; otherwise returns null. */
    @ServerRequestFilter
    public @Nullable Response refuse(HttpServerRequest request, ResourceInfo resource) {
        if (request.query() == null || !request.path().startsWith(PUBLIC_API)) {
            return null;
        }
        SortedMap<String, Boolean> names =
                known.computeIfAbsent(resource.getResourceMethod(), QueryParameterFilter::of);
        List<FieldError> errors = errors(request.params(), names);
        return errors.isEmpty()
                ? null
                : ProblemResponses.of(
                        PlatformProblem.MALFORMED_REQUEST
                                .with("A query parameter is unknown, or cannot have this value.")
                                .because(errors));
    }

    private static List<FieldError> errors(MultiMap given, SortedMap<String, Boolean> known) {
        List<FieldError> errors = new ArrayList<>();
        for (String name : new TreeSet<>(given.names())) {
            Boolean takesMany = known.get(name);
            if (takesMany == null) {
                if (!IGNORED.matcher(name).matches()) {
                    errors.add(
                            new FieldError(
                                    name,
                                    "known-parameter",
                                    unknownParameterMessage(known.keySet())));
                }
            } else if (!MAY_BE_EMPTY.contains(name)
                    && given.getAll(name).stream().anyMatch(String::isBlank)) {
                errors.add(
                        new FieldError(
                                name, "value", "It has no value. Give it one, or leave it out."));
            } else if (!takesMany && given.getAll(name).size() > 1) {
                errors.add(new FieldError(name, "once", "It has several values. Send only one."));
            }
        }
        return errors;
    }

    private static String unknownParameterMessage(Set<String> known) {
        return known.isEmpty()
                ? "This route has no query parameters."
                : "This route has no such query parameter. It has: "
                        + String.join(", ", known)
                        + ".";
    }

    /** The parameters of a route, each with whether it takes several values. */
    private static SortedMap<String, Boolean> of(Method method) {
        SortedMap<String, Boolean> names = new TreeMap<>();
        for (Parameter parameter : method.getParameters()) {
            if (parameter.isAnnotationPresent(BeanParam.class)) {
                for (Field field : parameter.getType().getDeclaredFields()) {
                    addParameter(names, field, field.getType());
                }
            } else {
                addParameter(names, parameter, parameter.getType());
            }
        }
        return names;
    }

    private static void addParameter(
            SortedMap<String, Boolean> names, AnnotatedElement element, Class<?> type) {
        QueryParam query = element.getAnnotation(QueryParam.class);
        if (query != null) {
            names.put(query.value(), Collection.class.isAssignableFrom(type));
        }
    }
}
