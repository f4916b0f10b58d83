package com.rechain.dao.platform.domain.space;

import static com.rechain.dao.platform.domain.space.SpaceRole.ADMIN;
import static com.rechain.dao.platform.domain.space.SpaceRole.AUTHOR;
import static com.rechain.dao.platform.domain.space.SpaceRole.GUARDIAN;
import static com.rechain.dao.platform.domain.space.SpaceRole.MEMBER;
import static com.rechain.dao.platform.domain.space.SpaceRole.MODERATOR;
import static com.rechain.dao.platform.domain.space.SpaceRole.OWNER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SpaceRoleTest {
    private static final Set<SpaceRole> SMALL = EnumSet.of(MODERATOR, AUTHOR, MEMBER);

    @ParameterizedTest
    @EnumSource
    void ownersMayGiveEveryRoleToEveryMember(SpaceRole present) {
        for (SpaceRole next : SpaceRole.values()) {
            assertThat(OWNER.mayChange(present, next)).isTrue();
        }
        assertThat(OWNER.mayChange(null, present)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void adminsMayOnlyChangeRolesBelowTheirs(SpaceRole present) {
        for (SpaceRole next : SpaceRole.values()) {
            assertThat(ADMIN.mayChange(present, next))
                    .isEqualTo(SMALL.contains(present) && SMALL.contains(next));
        }
        assertThat(ADMIN.mayChange(null, present)).isEqualTo(SMALL.contains(present));
    }

    @ParameterizedTest
    @EnumSource(names = {"MODERATOR", "AUTHOR", "MEMBER", "GUARDIAN"})
    void otherRolesMayNotChangeMembers(SpaceRole editor) {
        assertThat(editor.isOwnerOrAdmin()).isFalse();
        for (SpaceRole next : SpaceRole.values()) {
            assertThat(editor.mayChange(MEMBER, next)).isFalse();
        }
    }

    @Test
    void onlyOwnersAppointGuardians() {
        assertThat(ADMIN.mayChange(MEMBER, GUARDIAN)).isFalse();
        assertThat(OWNER.mayChange(MEMBER, GUARDIAN)).isTrue();
    }

    @Test
    void guardiansRankLikeAuthors() {
        assertThat(GUARDIAN.isAtLeast(AUTHOR)).isTrue();
        assertThat(AUTHOR.isAtLeast(GUARDIAN)).isTrue();
        assertThat(GUARDIAN.isAtLeast(MODERATOR)).isFalse();
        assertThat(MEMBER.isAtLeast(AUTHOR)).isFalse();
        assertThat(OWNER.isAtLeast(ADMIN)).isTrue();
        assertThat(ADMIN.isAtLeast(OWNER)).isFalse();
    }
}
