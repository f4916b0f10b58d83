package com.rechain.dao.user.spaces.governance.settings;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.core.changelog.ChangeKind;
import com.rechain.dao.user.spaces.core.changelog.ChangeLog;
import com.rechain.dao.user.spaces.core.changelog.ChangeLog.Author;
import com.rechain.dao.user.spaces.core.changelog.LoggedChange;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.governance.settings.content.CanonicalSettings;
import com.rechain.dao.user.spaces.governance.settings.content.Settings;
import com.rechain.dao.user.spaces.governance.settings.content.SettingsCheck;
import com.rechain.dao.user.spaces.governance.settings.content.SettingsPolicy;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.Validator;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Changes the governance settings of a space. Every change adds a version together with its event,
 * under the lock of the space's roster. Versions are never changed.
 */
@ApplicationScoped
public class SettingsService {
    private final SpaceService spaces;
    private final Roster roster;
    private final WeightLedger ledger;
    private final Primary primary;
    private final SettingsVersions versions;
    private final Validator validator;
    private final SettingsCheck check;
    private final ChangeLog log;
    private final List<SettingsPolicy> policies;

    SettingsService(
            SpaceService spaces,
            Roster roster,
            WeightLedger ledger,
            Primary primary,
            SettingsVersions versions,
            Validator validator,
            SettingsCheck check,
            ChangeLog log,
            @All List<SettingsPolicy> policies) {
        this.spaces = spaces;
        this.roster = roster;
        this.ledger = ledger;
        this.primary = primary;
        this.versions = versions;
        this.validator = validator;
        this.check = check;
        this.log = log;
        this.policies = policies;
    }

    /** The current settings of a space that exists. */
    public ScaledSettings current(UUID spaceId) {
        return primary.call(c -> SettingsRows.withScale(c, spaceId));
    }

    /** The current settings; empty if there is no such space. */
    @Transactional
    public Optional<SettingsView> find(UUID spaceId) {
        return spaces.find(new SpaceKey.ById(spaceId))
                .map(space -> primary.call(c -> SettingsRows.latest(c, space.id())));
    }

    /** Stores {@code wanted} if the editor is allowed to and {@code ifMatch} is current. */
    @Transactional
    public SettingsOutcome set(SpaceKey key, UUID editor, String ifMatch, Settings wanted) {
        SpaceView space = spaces.findVisible(key, editor).orElse(null);
        if (space == null) {
            return new SettingsOutcome.UnknownSpace();
        }
        if (roster.role(space.id(), editor).filter(SpaceRole::isOwnerOrAdmin).isEmpty()) {
            return new SettingsOutcome.NotAllowed();
        }
        Instant now = ledger.lockExisting(space.id());
        SettingsView current = primary.call(c -> SettingsRows.latest(c, space.id()));
        if (current.settings().onlyByProposal()) {
            return new SettingsOutcome.OnlyByProposal();
        }
        if (!new EntityTag(current.version()).isNamedBy(ifMatch)) {
            return new SettingsOutcome.Stale();
        }
        Settings complete = space.kind().select(policies).fillOmitted(current.settings(), wanted);
        return checkAndApply(
                current, complete, valid -> store(current, valid, Author.person(editor, now)));
    }

    /** Checks the merge patch {@code changes} without setting anything. */
    @Transactional
    public SettingsOutcome preview(UUID spaceId, ObjectNode changes) {
        SettingsView current = find(spaceId).orElse(null);
        return current == null
                ? new SettingsOutcome.UnknownSpace()
                : patchAndApply(current, changes, _ -> new SettingsOutcome.Set(current));
    }

    /** Applies the merge patch {@code changes} of a proposal that has passed. */
    @Transactional
    public SettingsOutcome applyProposal(UUID spaceId, UUID proposalId, ObjectNode changes) {
        Instant now = ledger.lock(spaceId).orElse(null);
        if (now == null) {
            return new SettingsOutcome.UnknownSpace();
        }
        SettingsView current = primary.call(c -> SettingsRows.latest(c, spaceId));
        return patchAndApply(
                current,
                changes,
                wanted -> store(current, wanted, Author.proposal(proposalId, now)));
    }

    private SettingsOutcome store(SettingsView current, Settings wanted, Author author) {
        SettingsView next =
                versions.add(current, wanted, author.userId(), author.proposalId(), author.at());
        if (!next.sha256().equals(current.sha256())) {
            log.add(
                    current.spaceId(),
                    author,
                    List.of(
                            new LoggedChange(
                                    ChangeKind.RULES, null, current.version(), next.version())));
        }
        return new SettingsOutcome.Set(next);
    }

    private SettingsOutcome patchAndApply(
            SettingsView current, ObjectNode changes, Function<Settings, SettingsOutcome> onValid) {
        try {
            JsonNode merged = merge(CanonicalSettings.tree(current.settings()), changes);
            Settings wanted = CanonicalSettings.read(merged);
            String faults = faults(wanted);
            return faults.isEmpty()
                    ? checkAndApply(current, wanted, onValid)
                    : new SettingsOutcome.Invalid(faults);
        } catch (JsonProcessingException _) {
            return new SettingsOutcome.Invalid(
                    "Each field of changes must be a known setting with a value of its type. Only optional settings"
                            + " can be removed.");
        }
    }

    private SettingsOutcome checkAndApply(
            SettingsView current, Settings wanted, Function<Settings, SettingsOutcome> onValid) {
        if (wanted.kind() != current.settings().kind()) {
            String why = "A space gets its token when it is founded, and keeps it.";
            return new SettingsOutcome.Refused(
                    PlatformProblem.malformed("settings.token", "fixed", why));
        }
        SettingsPolicy policy = wanted.kind().select(policies);
        Optional<Problem> refusal = policy.refuseChange(current.settings(), wanted);
        if (refusal.isPresent()) {
            return new SettingsOutcome.Refused(refusal.get());
        }
        Settings canonical = policy.canonical(wanted);
        return check.findProblem(current.spaceId(), canonical)
                .<SettingsOutcome>map(SettingsOutcome.Refused::new)
                .orElseGet(() -> onValid.apply(canonical));
    }

    private String faults(Settings wanted) {
        return validator.validate(wanted).stream()
                .map(SettingsService::fault)
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static String fault(ConstraintViolation<Settings> violation) {
        return violation.getPropertyPath() + " " + violation.getMessage() + ".";
    }

    /** Applies a merge patch (RFC 7396). */
    private static JsonNode merge(JsonNode target, ObjectNode patch) {
        ObjectNode merged =
                target instanceof ObjectNode object ? object.deepCopy() : patch.objectNode();
        for (Map.Entry<String, JsonNode> change : patch.properties()) {
            String name = change.getKey();
            if (change.getValue().isNull()) {
                merged.remove(name);
            } else if (change.getValue() instanceof ObjectNode part) {
                merged.set(name, merge(merged.path(name), part));
            } else {
                merged.set(name, change.getValue());
            }
        }
        return merged;
    }
}
