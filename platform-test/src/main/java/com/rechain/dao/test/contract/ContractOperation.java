package com.rechain.dao.test.contract;

import com.rechain.dao.test.folder.DaoRoot;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An operation of an API, with the body that a test sends.
 *
 * @param uri its path in the contract, optionally with a query
 * @param body JSON, or empty for no body
 */
record ContractOperation(String method, String uri, String body) {
    private static final Pattern PATH = Pattern.compile("  (/\\S+):");
    private static final Pattern METHOD = Pattern.compile("    (get|put|post|patch|delete):");

    /** Parses a text such as {@code GET /api/v1/spaces/{id}}. */
    static ContractOperation of(String text, String body) {
        String[] parts = text.split(" ", 2);
        return new ContractOperation(parts[0], parts[1], body);
    }

    /** The names of all operations in the contract of {@code service}. */
    static Set<String> ofContract(String service) {
        Path contract = DaoRoot.path().resolve("contracts/openapi").resolve(service + ".yaml");
        Set<String> names = new TreeSet<>();
        String path = "";
        try {
            for (String line : Files.readAllLines(contract)) {
                Matcher isPath = PATH.matcher(line);
                Matcher isMethod = METHOD.matcher(line);
                if (isPath.matches()) {
                    path = isPath.group(1);
                } else if (isMethod.matches()) {
                    names.add(isMethod.group(1).toUpperCase(Locale.ROOT) + " " + path);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return names;
    }

    /** The method and path without the query, as the contract names the operation. */
    String name() {
        return method + " " + uri.replaceAll("\\?.*", "");
    }

    /** Sends the operation, with its placeholders in braces replaced by {@code values}. */
    Response send(RequestSpecification request, Map<String, ?> values) {
        String address = filled(uri, values);
        RequestSpecification whole = body.isEmpty() ? request : request.body(filled(body, values));
        return whole.urlEncodingEnabled(false).request(method, address);
    }

    private static String filled(String text, Map<String, ?> values) {
        String filled = text;
        for (Map.Entry<String, ?> value : values.entrySet()) {
            filled = filled.replace("{" + value.getKey() + "}", value.getValue().toString());
        }
        return filled;
    }
}
