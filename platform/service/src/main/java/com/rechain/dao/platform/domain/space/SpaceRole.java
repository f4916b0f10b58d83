package com.rechain.dao.platform.domain.space;

import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The role of a member in a space. Do not reorder the constants: the hash of a space's settings
 * lists roles in this order.
 */
@Schema(name = SpaceRole.SCHEMA)
public enum SpaceRole {
    /** May do everything, and make others owners. */
    OWNER(4),
    /** Runs the space day by day. Cannot change owners, admins and guardians. */
    ADMIN(3),
    MODERATOR(2),
    AUTHOR(1),
    MEMBER(0),
    /** May stop actions that a proposal has decided. Only owners appoint guardians. */
    GUARDIAN(1);

    /** The name of this enum's schema in OpenAPI. */
    public static final String SCHEMA = "Role";

    private static final Set<SpaceRole> GIVEN_BY_ADMINS = EnumSet.of(MODERATOR, AUTHOR, MEMBER);
    private static final List<SpaceRole> ASCENDING =
            Arrays.stream(values()).sorted(Comparator.comparingInt(role -> role.rank)).toList();

    private final int rank;

    SpaceRole(int rank) {
        this.rank = rank;
    }

    /** All roles, the lowest first. */
    public static List<SpaceRole> ascending() {
        return ASCENDING;
    }

    /** The role with this name; empty if only a newer user-service knows it. */
    public static Optional<SpaceRole> named(@Nullable String name) {
        return ASCENDING.stream().filter(role -> role.name().equals(name)).findFirst();
    }

    /** Whether this role may do what {@code least} may. Guardians rank like authors. */
    public boolean isAtLeast(SpaceRole least) {
        return rank >= least.rank;
    }

    /**
     * Whether this role may manage the space, and change the roles and weights of others at all.
     */
    public boolean isOwnerOrAdmin() {
        return isAtLeast(ADMIN);
    }

    /** Whether this role may cancel proposals of others, and remove their comments and files. */
    public boolean moderates() {
        return this == GUARDIAN || isAtLeast(MODERATOR);
    }

    /**
     * Whether this role may set the role or weight of another member.
     *
     * @param current the member's current role; null if the other one is not a member yet
     * @param next the role that the member gets
     */
    public boolean mayChange(@Nullable SpaceRole current, SpaceRole next) {
        return switch (this) {
            case OWNER -> true;
            case ADMIN ->
                    GIVEN_BY_ADMINS.contains(next)
                            && (current == null || GIVEN_BY_ADMINS.contains(current));
            case MODERATOR, AUTHOR, MEMBER, GUARDIAN -> false;
        };
    }
}
