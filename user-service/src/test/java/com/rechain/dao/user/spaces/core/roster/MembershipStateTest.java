package com.rechain.dao.user.spaces.core.roster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MembershipStateTest {
    @ParameterizedTest
    @EnumSource
    void aStateIsReadAsItWasStored(MembershipState state) {
        MembershipState exclusion = state.exclusion();

        assertThat(
                        MembershipState.of(
                                state.activeOrLeft().name(),
                                exclusion == null ? null : exclusion.name()))
                .isEqualTo(state);
    }

    /** An instance of an earlier version makes a person a member without clearing the exclusion. */
    @Test
    void anActiveMemberIsNotExcluded() {
        assertThat(MembershipState.of("ACTIVE", "REMOVED")).isEqualTo(MembershipState.ACTIVE);
    }
}
