package com.rechain.dao.platform.runtime.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.rechain.dao.platform.runtime.InternalConfig;
import com.rechain.dao.platform.runtime.production.ProductionCheck.Finding;
import com.rechain.dao.platform.runtime.production.ProductionCheck.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class ProductionChecksTest {
    @Test
    void theSettingsOfATrialAreAWarningOnlyInProduction() {
        List<Finding> findings = List.of(Finding.warnUnlessTrial("a"), Finding.warn("b"));
        List<String> levels = new ArrayList<>();
        Logger log = Logger.getLogger(ProductionChecks.class.getName());
        log.setFilter(line -> levels.add(line.getLevel().getName()));
        try {
            ProductionChecks.report(findings, true);
            ProductionChecks.report(findings, false);
        } finally {
            log.setFilter(null);
        }

        assertThat(levels).containsExactly("INFO", "WARN", "WARN", "WARN");
    }

    @Test
    void aSeriousFindingStopsTheStart() {
        assertThatIllegalStateException()
                .isThrownBy(() ->
                        ProductionChecks.report(
                                List.of(Finding.warn("a"), Finding.stop("b")), true));
    }

    @Test
    void otherFindingsDoNotStopIt() {
        assertThatCode(() -> ProductionChecks.report(List.of(Finding.warn("a")), false))
                .doesNotThrowAnyException();
        assertThatCode(() -> ProductionChecks.report(List.of(), false)).doesNotThrowAnyException();
    }

    @Test
    void aMissingOrShortInternalSecretIsSeriousAndNeverLogged() {
        assertThat(findings(null)).extracting(Finding::severity).containsExactly(Severity.STOP);
        assertThat(findings("x".repeat(23)))
                .singleElement()
                .satisfies(finding -> assertThat(finding.message()).doesNotContain("xx"));
        assertThat(findings("x".repeat(24))).isEmpty();
    }

    private static List<Finding> findings(String secret) {
        InternalConfig config = () -> Optional.ofNullable(secret);
        return new InternalSecretCheck(config).findings();
    }
}
