package com.rechain.dao.platform.metric;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Masks a request path for use as a metric label. Usually it is a route template already. But a
 * request that was refused before routing has its raw path, which can contain the secret of a link
 * and would create a new time series.
 */
final class PathLabel {
    private static final Pattern SEPARATOR = Pattern.compile("/");

    /** The segments that are kept: route names, API versions and template placeholders. */
    private static final Pattern NAME = Pattern.compile("|\\{.*|\\*{1,2}|v\\d|[.a-z][a-z.-]{0,30}");

    private PathLabel() {}

    static String of(String path) {
        return path.startsWith("/")
                ? Arrays.stream(SEPARATOR.split(path, -1))
                        .map(segment -> NAME.matcher(segment).matches() ? segment : "*")
                        .collect(Collectors.joining("/"))
                : path;
    }
}
