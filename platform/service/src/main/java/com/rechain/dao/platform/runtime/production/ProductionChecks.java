package com.rechain.dao.platform.runtime.production;

import com.rechain.dao.platform.runtime.production.ProductionCheck.Finding;
import com.rechain.dao.platform.runtime.production.ProductionCheck.Severity;
import io.quarkus.arc.All;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.List;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Runs every {@link ProductionCheck} at the start and logs the findings. If one of them is serious,
 * the service does not start.
 */
@ApplicationScoped
public class ProductionChecks {
    private static final Logger LOG = Logger.getLogger(ProductionChecks.class);

    private final List<ProductionCheck> checks;
    private final boolean isTrial;

    ProductionChecks(
            @All List<ProductionCheck> checks,
            @ConfigProperty(name = PublicUrl.SETTING, defaultValue = "http://localhost")
                    String publicUrl) {
        this.checks = checks;
        isTrial = PublicUrl.isLocal(publicUrl);
    }

    void check(@Observes StartupEvent event) {
        if (LaunchMode.current() == LaunchMode.NORMAL) {
            report(checks.stream().flatMap(check -> check.findings().stream()).toList(), isTrial);
        }
    }

    static void report(List<Finding> findings, boolean isTrial) {
        for (Finding finding : findings) {
            switch (finding.severity()) {
                case WARN -> {
                    if (isTrial && finding.suitsTrial()) {
                        LOG.infof(
                                "Fine for a trial, but not for production: %s", finding.message());
                    } else {
                        LOG.warnf("Configuration problem: %s", finding.message());
                    }
                }
                case STOP ->
                        LOG.errorf(
                                "Configuration problem, refusing to start: %s", finding.message());
            }
        }
        if (findings.stream().anyMatch(finding -> finding.severity() == Severity.STOP)) {
            throw new IllegalStateException(
                    "The configuration is not safe for production; fix the errors logged above");
        }
    }
}
