package com.rechain.dao.user.identity.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.query.spi.QueryInterpretationCache;
import org.junit.jupiter.api.Test;

@QuarkusTest
class QueryPlanCacheIT {
    private static final int TIMES = 20;

    @Inject EntityManagerFactory entities;
    @Inject SessionService sessions;

    @Test
    void lockingAccountsAndSessionsReusesTheirPlans() {
        QueryInterpretationCache plans =
                entities.unwrap(SessionFactoryImplementor.class)
                        .getQueryEngine()
                        .getInterpretationCache();
        signInAndOut();
        int before = plans.getNumberOfCachedQueryPlans();

        for (int i = 0; i < TIMES; i++) {
            signInAndOut();
        }

        // A full cache cannot grow, and scheduled work may add a few plans.
        assertThat(before).isBetween(1, 1_000);
        assertThat(plans.getNumberOfCachedQueryPlans() - before).isLessThan(TIMES / 2);
    }

    private void signInAndOut() {
        sessions.endAll(Person.create().id(), null, EndReason.SIGNED_OUT);
    }
}
