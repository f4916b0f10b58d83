package com.rechain.dao.platform.http.problem;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Singleton;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the HTTP methods that a path supports, because Quarkus's refusals do not list them. */
@Singleton
class AllowedMethods {
    private final List<Route> routes;

    private record Route(Pattern path, String method) {
        static Optional<Route> of(Class<?> resource, Method method) {
            Path own = method.getAnnotation(Path.class);
            String path =
                    resource.getAnnotation(Path.class).value()
                            + "/"
                            + (own == null ? "" : own.value());
            return Arrays.stream(method.getAnnotations())
                    .map(annotation -> annotation.annotationType().getAnnotation(HttpMethod.class))
                    .filter(verb -> verb != null)
                    .map(verb -> new Route(pathPattern(path), verb.value()))
                    .findFirst();
        }

        private static Pattern pathPattern(String path) {
            String plain = ("/" + path).replaceAll("/+", "/").replaceAll("/$", "");
            return Pattern.compile(plain.replaceAll("\\{[^}]+}", "[^/]+") + "/?");
        }
    }

    AllowedMethods(BeanManager beans) {
        routes =
                beans.getBeans(Object.class, Any.Literal.INSTANCE).stream()
                        .map(Bean::getBeanClass)
                        .distinct()
                        .filter(type -> type.isAnnotationPresent(Path.class) && !type.isInterface())
                        .flatMap(AllowedMethods::routes)
                        .toList();
    }

    private static Stream<Route> routes(Class<?> resource) {
        return Arrays.stream(resource.getDeclaredMethods())
                .flatMap(method -> Route.of(resource, method).stream());
    }

    /** The methods that a path supports, in alphabetical order; empty for an unknown path. */
    Set<String> at(String path) {
        Set<String> methods =
                routes.stream()
                        .filter(route -> route.path().matcher(path).matches())
                        .map(Route::method)
                        .collect(Collectors.toCollection(TreeSet::new));
        if (methods.contains(HttpMethod.GET)) {
            methods.add(HttpMethod.HEAD);
        }
        if (!methods.isEmpty()) {
            methods.add(HttpMethod.OPTIONS);
        }
        return methods;
    }
}
