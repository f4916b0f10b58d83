package com.rechain.dao.test.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.assertj.core.api.SoftAssertions;

/**
 * Checks that a service hides private spaces: for callers who are not members now, a private space
 * and everything in it does not exist. A test must declare for every operation of the contract
 * whether it belongs to a space. The test fails if one is missing.
 */
public final class PrivateSpaceRule {
    private static final String HIDDEN = "404 not-found";

    private final String service;
    private final List<ContractOperation> inSpaces = new ArrayList<>();
    private final List<ContractOperation> streams = new ArrayList<>();
    private final Set<String> elsewhere = new TreeSet<>();

    private PrivateSpaceRule(String service) {
        this.service = service;
    }

    public static PrivateSpaceRule of(String service) {
        return new PrivateSpaceRule(service);
    }

    /** Declares operations such as {@code GET /api/v1/spaces/{id}} that need no body. */
    public PrivateSpaceRule hides(String... operations) {
        for (String operation : operations) {
            hidesWith("", operation);
        }
        return this;
    }

    /** Declares an operation with a body that a member could send. */
    public PrivateSpaceRule hidesWith(String body, String operation) {
        inSpaces.add(ContractOperation.of(operation, body));
        return this;
    }

    /**
     * Declares a streaming {@code GET}. It is called only as a former member, because a member's
     * response would never end.
     */
    public PrivateSpaceRule hidesStream(String operation) {
        streams.add(ContractOperation.of(operation, ""));
        return this;
    }

    /** Declares operations that concern only the caller, or data that everyone may see. */
    public PrivateSpaceRule doesNotConcern(String... operations) {
        elsewhere.addAll(List.of(operations));
        return this;
    }

    /**
     * Fails if the contract has an operation that is not declared, or if a declared one is not in
     * the contract.
     */
    public void assertComplete() {
        Set<String> declared = new TreeSet<>(elsewhere);
        inSpaces.forEach(operation -> declared.add(operation.name()));
        streams.forEach(operation -> declared.add(operation.name()));
        assertThat(declared)
                .as("operations of %s that say how they treat private spaces", service)
                .containsExactlyElementsOf(ContractOperation.ofContract(service));
    }

    /**
     * Calls every operation that belongs to a space, first as a former member and then as a member.
     *
     * @param values the values for names in braces
     */
    public void assertKept(
            Supplier<RequestSpecification> former,
            Supplier<RequestSpecification> member,
            Map<String, ?> values) {
        SoftAssertions answers = new SoftAssertions();
        List<ContractOperation> all = new ArrayList<>(inSpaces);
        all.addAll(streams);
        for (ContractOperation operation : all) {
            answers.assertThat(answer(operation.send(former.get(), values)))
                    .as("%s for a former member", operation.name())
                    .isEqualTo(HIDDEN);
        }
        for (ContractOperation operation : inSpaces) {
            answers.assertThat(answer(operation.send(member.get(), values)))
                    .as("%s for a member", operation.name())
                    .isNotEqualTo(HIDDEN)
                    .doesNotStartWith("400")
                    .doesNotStartWith("5");
        }
        answers.assertAll();
    }

    private static String answer(Response response) {
        int status = response.statusCode();
        return status < 400 ? Integer.toString(status) : status + " " + response.path("code");
    }
}
