package com.rechain.dao.user.spaces.governance.settings.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.spaces.core.kind.KindSpecific;
import com.rechain.dao.user.spaces.core.space.founding.NewSpace;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Predicate;

/** The parts of the settings that differ by kind of space. The defaults apply to member spaces. */
public interface SettingsPolicy extends KindSpecific {
    /** Adapts the settings that a template gives to a new space. */
    default Settings initial(Settings fromTemplate, NewSpace space) {
        return fromTemplate;
    }

    /** Copies the fields that a client may omit from {@code present} into {@code wanted}. */
    default Settings fillOmitted(Settings present, Settings wanted) {
        return wanted;
    }

    /** Why {@code wanted} cannot replace {@code present}; empty if it can. */
    default Optional<Problem> refuseChange(Settings present, Settings wanted) {
        return Optional.empty();
    }

    /** Normalizes settings for storage after {@link #refuseChange} has accepted them. */
    default Settings canonical(Settings settings) {
        return settings;
    }

    /** Adds the voting rules that every vote of the space gets. */
    default void addFixedRules(Settings settings, JsonNode rules) {}

    /** Why no vote could be held with these settings; empty if one could. */
    default Optional<Problem> refuseLockout(Settings settings) {
        return Optional.empty();
    }

    /**
     * Whether someone with this role has enough weight to publish a proposal.
     *
     * @param hasMember tests whether a member with the role has at least this weight in the ledger
     */
    default boolean hasAuthor(Settings settings, SpaceRole role, Predicate<BigInteger> hasMember) {
        return hasMember.test(new BigInteger(settings.proposing().threshold()));
    }

    /** The policy of member spaces. */
    @ApplicationScoped
    class ForMembers implements SettingsPolicy {}
}
