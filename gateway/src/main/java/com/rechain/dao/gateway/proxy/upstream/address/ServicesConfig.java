package com.rechain.dao.gateway.proxy.upstream.address;

import com.rechain.dao.gateway.proxy.balance.BalanceStrategy;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotEmpty;
import java.time.Duration;
import java.util.List;
import org.hibernate.validator.constraints.time.DurationMin;

/** The instances of the services, and how requests are balanced between them. */
@ConfigMapping(prefix = "dao.gateway")
public interface ServicesConfig {
    /**
     * Instances of user-service, separated by commas. {@code http://host:port} is one instance, and
     * {@code dns:http://name:port} one for each address of the name. Both can end with {@code
     * ;health=} and the URL of the readiness check.
     */
    @WithDefault("http://127.0.0.1:8110;health=http://127.0.0.1:9110/q/health/ready")
    @NotEmpty
    List<String> userService();

    /** Instances of proposal-service, in the same form as those of user-service. */
    @WithDefault("http://127.0.0.1:8120;health=http://127.0.0.1:9120/q/health/ready")
    @NotEmpty
    List<String> proposalService();

    /** Instances of voting-service, in the same form as those of user-service. */
    @WithDefault("http://127.0.0.1:8130;health=http://127.0.0.1:9130/q/health/ready")
    @NotEmpty
    List<String> votingService();

    /** Instances of notification-service, in the same form as those of user-service. */
    @WithDefault("http://127.0.0.1:8140;health=http://127.0.0.1:9140/q/health/ready")
    @NotEmpty
    List<String> notificationService();

    /** Instances of media-service, in the same form as those of user-service. */
    @WithDefault("http://127.0.0.1:8150;health=http://127.0.0.1:9150/q/health/ready")
    @NotEmpty
    List<String> mediaService();

    BalanceConfig balance();

    /** The port for readiness checks of instances that are configured without {@code health}. */
    @WithDefault("9000")
    @Min(1)
    @Max(65535)
    int managementPort();

    /** How often names from {@code dns:} entries are resolved. */
    @WithDefault("PT3S")
    @DurationMin(millis = 100)
    Duration resolveEvery();

    /** How the requests to each service are balanced. */
    interface BalanceConfig {
        /** For user-service: LEAST_REQUESTS, ROUND_ROBIN or POWER_OF_TWO. */
        @WithDefault("LEAST_REQUESTS")
        BalanceStrategy userService();

        /** For proposal-service: LEAST_REQUESTS, ROUND_ROBIN or POWER_OF_TWO. */
        @WithDefault("LEAST_REQUESTS")
        BalanceStrategy proposalService();

        /** For voting-service: LEAST_REQUESTS, ROUND_ROBIN or POWER_OF_TWO. */
        @WithDefault("LEAST_REQUESTS")
        BalanceStrategy votingService();

        /** For notification-service: LEAST_REQUESTS, ROUND_ROBIN or POWER_OF_TWO. */
        @WithDefault("LEAST_REQUESTS")
        BalanceStrategy notificationService();

        /** For media-service: LEAST_REQUESTS, ROUND_ROBIN or POWER_OF_TWO. */
        @WithDefault("LEAST_REQUESTS")
        BalanceStrategy mediaService();
    }
}
