package com.rechain.dao.test.architecture;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.TemporalUnit;
import org.junit.jupiter.api.Test;

/** Checks classes of the JDK, whose signatures fix their dependencies. */
class PackageRulesTest {
    private static final JavaClasses SQL_USES_TIME =
            new ClassFileImporter().importClasses(Timestamp.class, Instant.class);

    @Test
    void aSubjectUsesOnlyLowerOnes() {
        PackageRules.subjects("java", "time", "sql").check(SQL_USES_TIME);

        assertThatThrownBy(() -> PackageRules.subjects("java", "sql", "time").check(SQL_USES_TIME))
                .hasMessageContaining("Timestamp.toInstant");
    }

    @Test
    void anUnlistedSubjectIsRefused() {
        assertThatThrownBy(() -> PackageRules.subjects("java", "time").check(SQL_USES_TIME))
                .hasMessageContaining("Timestamp> is not contained");
    }

    @Test
    void aCycleWithASubpackageIsRefused() {
        JavaClasses cycle =
                new ClassFileImporter().importClasses(Duration.class, TemporalUnit.class);

        PackageRules.noCycles("java").check(SQL_USES_TIME);
        assertThatThrownBy(() -> PackageRules.noCycles("java").check(cycle))
                .hasMessageContaining("Slice time.temporal");
    }
}
