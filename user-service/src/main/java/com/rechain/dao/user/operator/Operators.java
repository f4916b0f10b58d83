package com.rechain.dao.user.operator;

import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.operator.OperatorOutcome.AlreadyOperator;
import com.rechain.dao.user.operator.OperatorOutcome.Appointed;
import com.rechain.dao.user.operator.OperatorOutcome.Dismissed;
import com.rechain.dao.user.operator.OperatorOutcome.LastOperator;
import com.rechain.dao.user.operator.OperatorOutcome.NamedByConfiguration;
import com.rechain.dao.user.operator.OperatorOutcome.NotAllowed;
import com.rechain.dao.user.operator.OperatorOutcome.TooManyOperators;
import com.rechain.dao.user.operator.OperatorOutcome.UnknownUser;
import com.rechain.dao.user.shared.audit.AuditKind;
import com.rechain.dao.user.shared.audit.AuditLog;
import com.rechain.dao.user.shared.audit.AuditLog.Subject;
import com.rechain.dao.user.shared.web.NotFound;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Checks, appoints and dismisses platform operators: active accounts that are listed in the
 * configuration or were appointed by an operator. Always reads the primary, so a dismissal takes
 * effect at once.
 */
@ApplicationScoped
public class Operators implements AccountClosingStep {
    static final int MAX_OPERATORS = 100;

    private final OperatorRows rows;
    private final ConfiguredOperators names;
    private final AuditLog log;
    private final Clock clock;

    Operators(OperatorRows rows, ConfiguredOperators names, AuditLog log, Clock clock) {
        this.rows = rows;
        this.names = names;
        this.log = log;
        this.clock = clock;
    }

    public boolean isOperator(UUID accountId) {
        return find(accountId).isPresent();
    }

    /** All operators, by handle. */
    List<OperatorView> list() {
        return rows.list(names.handles(), names.emailKeys()).stream()
                .flatMap(account -> operator(account).stream())
                .sorted(Comparator.comparing(OperatorView::handle))
                .toList();
    }

    /** Makes a person an operator. Doing it again changes nothing. */
    @Transactional
    OperatorOutcome appoint(UUID callerId, UUID accountId) {
        rows.lock();
        if (!isOperator(callerId)) {
            return new NotAllowed();
        }
        OperatorAccount account = rows.find(accountId).orElse(null);
        if (account == null) {
            return new UnknownUser();
        }
        Optional<OperatorView> present = operator(account);
        if (present.isPresent()) {
            return new AlreadyOperator(present.get());
        }
        if (list().size() >= MAX_OPERATORS) {
            return new TooManyOperators();
        }
        if (rows.appoint(accountId, callerId, clock.instant())) {
            log.add(AuditKind.OPERATOR_APPOINTED, callerId, Subject.user(accountId), null);
        }
        // Throwing rolls the appointment back if the account was just suspended or closed.
        return new Appointed(
                find(accountId).orElseThrow(() -> new ProblemException(NotFound.user())));
    }

    /** Ends the role of an operator. Doing it again changes nothing. */
    @Transactional
    OperatorOutcome dismiss(UUID callerId, UUID accountId) {
        rows.lock();
        if (!isOperator(callerId)) {
            return new NotAllowed();
        }
        OperatorView operator = find(accountId).orElse(null);
        if (operator == null) {
            return new Dismissed();
        }
        Optional<OperatorOutcome> obstacle = obstacle(operator, list().size());
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        endAppointment(accountId, callerId);
        return new Dismissed();
    }

    /**
     * Why an operator cannot be dismissed; empty if that is possible.
     *
     * @param count how many operators there are
     */
    static Optional<OperatorOutcome> obstacle(OperatorView operator, int count) {
        if (operator.byConfiguration()) {
            return Optional.of(new NamedByConfiguration());
        }
        return count == 1 ? Optional.of(new LastOperator()) : Optional.empty();
    }

    /** Ends the role and records the handle, so that its next owner does not become an operator. */
    @Override
    public void close(UUID accountId) {
        endAppointment(accountId, accountId);
        rows.find(accountId)
                .map(OperatorAccount::handle)
                .filter(names.handles()::contains)
                .ifPresent(handle -> rows.recordFormerHandle(handle, clock.instant()));
    }

    /** Ends the appointment permanently: restoring the account does not bring it back. */
    @Override
    public void suspend(UUID accountId) {
        endAppointment(accountId, null);
    }

    private void endAppointment(UUID accountId, @Nullable UUID by) {
        if (rows.dismiss(accountId)) {
            log.add(AuditKind.OPERATOR_DISMISSED, by, Subject.user(accountId), null);
        }
    }

    private Optional<OperatorView> find(UUID accountId) {
        return rows.find(accountId).flatMap(this::operator);
    }

    private Optional<OperatorView> operator(OperatorAccount account) {
        boolean byConfiguration = names.matches(account);
        return byConfiguration || account.isAppointed()
                ? Optional.of(account.view(byConfiguration))
                : Optional.empty();
    }
}
