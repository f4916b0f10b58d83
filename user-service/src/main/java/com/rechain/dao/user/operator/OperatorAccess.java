package com.rechain.dao.user.operator;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;

/**
 * Lets only operators pass. Every route under {@code /api/v1/operator} calls it first. Programs get
 * no further than the check of their scope, which covers none of these routes.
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
     * The id of the caller, who is an operator.
     *
     * @throws ProblemException {@code forbidden} if they are not
     */
    public UUID require() {
        UUID id = caller.require().userId();
        if (!operators.include(id)) {
            throw new ProblemException(forbidden());
        }
        return id;
    }

    static Problem forbidden() {
        return PlatformProblem.FORBIDDEN.with("Only operators of the platform may do this.");
    }
}
