package com.rechain.dao.user.spaces.governance.execution;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.weight.RuleAmounts;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightScaleRows;
import com.rechain.dao.user.spaces.governance.execution.ExecutionRequest.SupportedAction;
import com.rechain.dao.user.spaces.governance.settings.SettingsOutcome;
import com.rechain.dao.user.spaces.governance.settings.SettingsService;
import com.rechain.dao.user.spaces.members.membership.ProposalRoleGrants;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Executes the actions of proposals idempotently. Each execution stores a row in the same
 * transaction as its effect, under the roster lock. A repeated request finds that row and gets the
 * stored result.
 */
@ApplicationScoped
public class ExecutionService {
    private static final String FIND =
            """
            SELECT order_hash, result FROM space_execution WHERE space_id = ? AND execution_id = ?\
            """;
    private static final String INSERT =
            """
            INSERT INTO space_execution (space_id, execution_id, proposal_id, order_hash, result, executed_at)
            VALUES (?, ?, ?, ?, ?, ?)\
            """;

    private final ProposalRoleGrants roles;
    private final SettingsService settings;
    private final WeightLedger ledger;
    private final Primary primary;

    ExecutionService(
            ProposalRoleGrants roles,
            SettingsService settings,
            WeightLedger ledger,
            Primary primary) {
        this.roles = roles;
        this.settings = settings;
        this.ledger = ledger;
        this.primary = primary;
    }

    private record PastExecution(String requestHash, String result) {
        static PastExecution read(ResultSet row) throws SQLException {
            return new PastExecution(row.getString("order_hash"), row.getString("result"));
        }
    }

    /** Carries out {@code request} in a space, unless it was done before. */
    @Transactional
    public ExecutionOutcome execute(UUID spaceId, UUID executionId, ExecutionRequest request) {
        Instant now = ledger.lock(spaceId).orElse(null);
        if (now == null) {
            return refused(NotFound.space());
        }
        String hash = hash(request);
        Optional<PastExecution> past = find(spaceId, executionId);
        if (past.isPresent()) {
            return past.get().requestHash().equals(hash)
                    ? new ExecutionOutcome.Done(past.get().result())
                    : refused(
                            UserProblem.EXECUTION_REUSED.with(
                                    "Send each action under an id of its own."));
        }
        ExecutionOutcome outcome = carryOut(spaceId, request);
        if (outcome instanceof ExecutionOutcome.Done(String result)) {
            Sql insert = Sql.of(INSERT, spaceId, executionId, request.proposalId());
            insert.with(hash, result, now).update(primary);
        }
        return outcome;
    }

    private ExecutionOutcome carryOut(UUID spaceId, ExecutionRequest request) {
        return switch (request.supportedAction().orElse(null)) {
            case null ->
                    refused(
                            PlatformProblem.MALFORMED_REQUEST.with(
                                    "action must have the kind ROLE with a userId and a role, or SETTINGS with changes."));
            case SupportedAction.GiveRole action -> giveRole(spaceId, request.proposalId(), action);
            case SupportedAction.ChangeSettings(var changes) ->
                    changeSettings(spaceId, request, changes);
        };
    }

    /** Rescales amounts first, as the decimals may have changed since publication. */
    private ExecutionOutcome changeSettings(
            UUID spaceId, ExecutionRequest request, ObjectNode changes) {
        int from = Objects.requireNonNullElse(request.weightDecimals(), 0);
        int to = primary.call(c -> WeightScaleRows.current(c, spaceId)).decimals();
        return switch (RuleAmounts.inSettings(changes).convert(from, to)) {
            case RuleAmounts.Conversion.Converted(JsonNode converted) ->
                    outcome(
                            settings.applyProposal(
                                    spaceId, request.proposalId(), (ObjectNode) converted));
            case RuleAmounts.Conversion.Unfit(String field) ->
                    refused(
                            UserProblem.WEIGHTS_DO_NOT_FIT.with(
                                    "%s needs %d decimals, and the space now has %d."
                                            .formatted(field, from, to)));
        };
    }

    private ExecutionOutcome giveRole(
            UUID spaceId, UUID proposalId, SupportedAction.GiveRole action) {
        return switch (roles.give(spaceId, action.userId(), action.role(), proposalId)) {
            case ProposalRoleGrants.Outcome.Given _ ->
                    new ExecutionOutcome.Done(
                            "User " + action.userId() + " now has the role " + action.role() + ".");
            case ProposalRoleGrants.Outcome.Invited _ ->
                    new ExecutionOutcome.Done(
                            "User %s was invited to have the role %s, and gets it by accepting."
                                    .formatted(action.userId(), action.role()));
            case ProposalRoleGrants.Outcome.Banned _ ->
                    refused(
                            UserProblem.USER_BANNED.with(
                                    "This user is banned from the space. Lift the ban first."));
            case ProposalRoleGrants.Outcome.LastOwner _ ->
                    refused(
                            UserProblem.LAST_OWNER.with(
                                    "This user is the only owner. Make another member an owner first."));
            case ProposalRoleGrants.Outcome.UnknownAccount _ -> refused(NotFound.user());
            case ProposalRoleGrants.Outcome.UnknownSpace _ -> refused(NotFound.space());
        };
    }

    private static ExecutionOutcome outcome(SettingsOutcome outcome) {
        return switch (outcome) {
            case SettingsOutcome.Set(var set) ->
                    new ExecutionOutcome.Done(
                            "The settings of the space now have version " + set.version() + ".");
            case SettingsOutcome.Invalid(String why) ->
                    refused(PlatformProblem.MALFORMED_REQUEST.with(why));
            case SettingsOutcome.Refused(var problem) -> refused(problem);
            case SettingsOutcome.Stale _,
                    SettingsOutcome.NotAllowed _,
                    SettingsOutcome.OnlyByProposal _,
                    SettingsOutcome.UnknownSpace _ ->
                    refused(NotFound.space());
        };
    }

    private Optional<PastExecution> find(UUID spaceId, UUID executionId) {
        return Sql.of(FIND, spaceId, executionId).first(primary, PastExecution::read);
    }

    private static String hash(ExecutionRequest request) {
        return Sha256.hex(request.proposalId() + " " + request.action());
    }

    private static ExecutionOutcome refused(Problem problem) {
        return new ExecutionOutcome.Refused(problem);
    }
}
