package com.rechain.dao.user.operator;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;

/**
 * Restricts access to operators. Every route under {@code /api/v1/operator} calls it first. Program
 * tokens are rejected earlier, because no scope covers these routes.
 */
@ApplicationScoped
public class OperatorAccess {
    private final Operators operators;
    private final CurrentCaller caller;

    OperatorAccess(Operators operators, CurrentCaller caller) {
        this.operators = operators;
        this.caller = caller;
    }

    /**
     * Requires the caller to be an operator, and returns their id.
     *
     * @throws ProblemException {@code forbidden} if they are not
     */
    public UUID require() {
        UUID id = caller.require().userId();
        if (!operators.isOperator(id)) {
            throw new ProblemException(forbidden());
        }
        return id;
    }

    static Problem forbidden() {
        return PlatformProblem.FORBIDDEN.with("Only operators of the platform may do this.");
    }
}
