package com.rechain.dao.user.spaces.governance.settings.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Rejects settings that would lock a space out. The voting rules must be valid, and at least one
 * member must be able to publish a proposal and get it signed. A space created from a template must
 * keep an explicit quorum. Reads the primary. A real change holds the roster lock during the check;
 * a preview does not.
 */
@ApplicationScoped
public class SettingsCheck {
    private static final String AUTHOR =
            """
            SELECT 1 FROM membership m JOIN account a ON a.id = m.account_id
            WHERE m.space_id = ? AND m.role = ? AND m.state = 'ACTIVE' AND a.status = 'ACTIVE'
                AND %s >= ?
            LIMIT 1\
            """
                    .formatted(WeightLedger.CURRENT_WEIGHT);
    private static final String FROM_TEMPLATE =
            "SELECT 1 FROM space WHERE id = ? AND template IS NOT NULL";
    private static final String SIGNERS =
            """
            SELECT 1 FROM membership m JOIN account a ON a.id = m.account_id
            WHERE m.space_id = ? AND m.role IN %s AND m.state = 'ACTIVE' AND a.status = 'ACTIVE'
            LIMIT ?\
            """;

    private final Primary primary;
    private final List<SettingsPolicy> policies;

    SettingsCheck(Primary primary, @All List<SettingsPolicy> policies) {
        this.primary = primary;
        this.policies = policies;
    }

    /** The reason why a space cannot have the settings {@code wanted}; empty if it can. */
    public Optional<Problem> findProblem(UUID spaceId, Settings wanted) {
        return rules(wanted)
                .or(() -> checkQuorum(spaceId, wanted))
                .or(() -> checkUsable(spaceId, wanted));
    }

    private SettingsPolicy policy(Settings settings) {
        return settings.kind().select(policies);
    }

    private Optional<Problem> rules(Settings wanted) {
        JsonNode rules = CanonicalSettings.tree(wanted).path("defaultRules");
        if (rules.isMissingNode()) {
            return Optional.empty();
        }
        if (rules.has("token")) {
            String why = "Leave it out. Votes get the token of their space.";
            return Optional.of(malformed(List.of(error(new Fault("token", "unknown-field", why)))));
        }
        policy(wanted).addFixedRules(wanted, rules);
        Parsed<Rules> parsed =
                rules.has("system")
                        ? Parsed.refused(
                                "system",
                                "unknown-field",
                                "Leave it out. The author of a proposal chooses the system.")
                        : Rules.parseWithDefaults(SystemName.BASIC, rules);
        return parsed instanceof Parsed.Refused<Rules>(var faults)
                ? Optional.of(malformed(faults.stream().map(SettingsCheck::error).toList()))
                : Optional.empty();
    }

    /** Requires a quorum in spaces from a template. A missing one is 0: one ballot decides. */
    private Optional<Problem> checkQuorum(UUID spaceId, Settings wanted) {
        Map<String, Object> rules = wanted.defaultRules();
        if (rules != null && (rules.containsKey("quorum") || rules.containsKey("preset"))) {
            return Optional.empty();
        }
        String why = "Name a quorum. If one ballot should be enough, give it the amount \"0\".";
        FieldError missing = new FieldError("settings.defaultRules.quorum", "required", why);
        return Sql.of(FROM_TEMPLATE, spaceId)
                .first(primary, _ -> true)
                .map(_ -> malformed(List.of(missing)));
    }

    private static FieldError error(Fault fault) {
        String place = "settings.defaultRules" + (fault.place().isEmpty() ? "" : ".");
        return new FieldError(place + fault.place(), fault.rule(), fault.message());
    }

    private static Problem malformed(List<FieldError> errors) {
        return PlatformProblem.MALFORMED_REQUEST
                .with(
                        errors.stream()
                                .map(error -> error.field() + ": " + error.message())
                                .collect(Collectors.joining(" ")))
                .because(errors);
    }

    /** Checks that a member can still publish a proposal, with actions if onlyByProposal. */
    private Optional<Problem> checkUsable(UUID spaceId, Settings wanted) {
        Optional<Problem> lockout = policy(wanted).refuseLockout(wanted);
        if (lockout.isPresent()) {
            return lockout;
        }
        if (!hasAuthor(spaceId, wanted, _ -> true)) {
            return unusable(
                    "proposing",
                    "No member would have both the role and the weight to publish a proposal.");
        }
        return canSign(spaceId, wanted)
                ? Optional.empty()
                : unusable(
                        "signOffs",
                        "There would be too few other members who could sign a proposal.");
    }

    /** Authors cannot sign their own proposals, so an author with a signing role does not count. */
    private boolean canSign(UUID spaceId, Settings wanted) {
        Settings.SignOffs signOffs = wanted.signOffs();
        if (signOffs.count() == 0) {
            return true;
        }
        int signers = signers(spaceId, signOffs.role(), signOffs.count() + 1);
        return signers > signOffs.count()
                || (signers == signOffs.count()
                        && hasAuthor(spaceId, wanted, role -> !role.isAtLeast(signOffs.role())));
    }

    /**
     * Whether a member with one of these roles may publish proposals and has enough weight. Roles
     * with few members are tried first, because one of them usually can.
     */
    private boolean hasAuthor(UUID spaceId, Settings wanted, Predicate<SpaceRole> roleFilter) {
        Settings.Proposing proposing = wanted.proposing();
        SettingsPolicy policy = policy(wanted);
        return roles(roleFilter).stream()
                .filter(role -> proposing.admits(role, wanted.onlyByProposal()))
                .anyMatch(role ->
                        policy.hasAuthor(wanted, role, min -> hasMember(spaceId, role, min)));
    }

    private boolean hasMember(UUID spaceId, SpaceRole role, BigInteger min) {
        return Sql.of(AUTHOR, spaceId, role, min).exists(primary);
    }

    /** Counts the members who may sign, stopping at the given maximum. */
    private int signers(UUID spaceId, SpaceRole min, int max) {
        List<SpaceRole> roles = roles(role -> role.isAtLeast(min));
        Sql signers = Sql.of(SIGNERS.formatted(Sql.marks(roles.size())), spaceId);
        roles.forEach(signers::with);
        return signers.with(max).list(primary, _ -> 1).size();
    }

    private static List<SpaceRole> roles(Predicate<SpaceRole> roleFilter) {
        return Arrays.stream(SpaceRole.values()).filter(roleFilter).toList();
    }

    /** The refusal of settings whose {@code part} would lock the space out. */
    public static Optional<Problem> unusable(String part, String why) {
        return Optional.of(
                UserProblem.SETTINGS_UNUSABLE.with(why).because("settings." + part, "usable", why));
    }
}
