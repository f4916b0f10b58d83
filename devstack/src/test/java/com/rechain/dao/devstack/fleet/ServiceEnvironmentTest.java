package com.rechain.dao.devstack.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.port.InstancePorts;
import com.rechain.dao.services.ServiceName;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceEnvironmentTest {
    private static final InstancePorts GATEWAY = new InstancePorts(8080, 9000);
    private static final InstancePorts USER = new InstancePorts(8110, 9110);
    private static final InstancePorts PROPOSAL = new InstancePorts(8120, 9120);
    private static final InstancePorts VOTING_1 = new InstancePorts(8130, 9130);
    private static final InstancePorts VOTING_2 = new InstancePorts(8131, 9131);
    private static final InstancePorts NOTIFICATION = new InstancePorts(8140, 9140);
    private static final InstancePorts MEDIA = new InstancePorts(8150, 9150);

    @TempDir Path folder;

    private ServiceEnvironment environment;

    @BeforeEach
    void aFleetWithTwoVotingServices() {
        environment =
                new ServiceEnvironment(
                        new AbsentBacking(folder),
                        Map.of(
                                ServiceName.GATEWAY, List.of(GATEWAY),
                                ServiceName.USER_SERVICE, List.of(USER),
                                ServiceName.PROPOSAL_SERVICE, List.of(PROPOSAL),
                                ServiceName.VOTING_SERVICE, List.of(VOTING_1, VOTING_2),
                                ServiceName.NOTIFICATION_SERVICE, List.of(NOTIFICATION),
                                ServiceName.MEDIA_SERVICE, List.of(MEDIA)));
    }

    @Test
    void aServiceGetsItsOwnPortsDatabaseAndBroker() {
        Map<String, String> variables =
                environment.variablesFor(ServiceName.VOTING_SERVICE, VOTING_2);

        assertThat(variables)
                .containsEntry("DAO_HTTP_PORT", "8131")
                .containsEntry("DAO_MANAGEMENT_PORT", "9131")
                .containsEntry("DAO_DB_USERNAME", "voting_app")
                .containsEntry("DAO_DB_REPLICA_USERNAME", "voting_read")
                .containsEntry("DAO_DB_OWNER_USERNAME", "voting_owner")
                .containsEntry("DAO_KAFKA_BOOTSTRAP", "127.0.0.1:4")
                .containsEntry("DAO_REDIS_URL", "redis://127.0.0.1:3")
                .containsEntry("DAO_USER_SERVICE_URL", "http://127.0.0.1:8110")
                .containsEntry("DAO_PROPOSAL_SERVICE_URL", "http://127.0.0.1:8120");
        assertThat(variables.get("DAO_DB_PRIMARY_URL"))
                .startsWith("jdbc:mysql://127.0.0.1:1/voting?");
        assertThat(variables.get("DAO_DB_REPLICA_URL"))
                .startsWith("jdbc:mysql://127.0.0.1:2/voting?");
    }

    @Test
    void theGatewayKnowsEveryInstanceAndNoDatabase() {
        Map<String, String> variables = environment.variablesFor(ServiceName.GATEWAY, GATEWAY);

        assertThat(variables)
                .containsEntry(
                        "DAO_GATEWAY_USER_SERVICE",
                        "http://127.0.0.1:8110;health=http://127.0.0.1:9110/q/health/ready")
                .containsEntry(
                        "DAO_GATEWAY_VOTING_SERVICE",
                        "http://127.0.0.1:8130;health=http://127.0.0.1:9130/q/health/ready,"
                                + "http://127.0.0.1:8131;health=http://127.0.0.1:9131/q/health/ready")
                .containsKeys("DAO_REDIS_URL", "DAO_INTERNAL_SECRET")
                .doesNotContainKeys("DAO_DB_PASSWORD", "DAO_TOKENS_KEY_ENCRYPTION_KEY");
    }

    @Test
    void notificationServiceKnowsTheOthersAndSendsNothingWithoutAnSmtpServer() {
        assertThat(environment.variablesFor(ServiceName.NOTIFICATION_SERVICE, NOTIFICATION))
                .containsEntry("DAO_DB_USERNAME", "notifications_app")
                .containsEntry("DAO_USER_SERVICE_URL", "http://127.0.0.1:8110")
                .containsEntry("DAO_PROPOSAL_SERVICE_URL", "http://127.0.0.1:8120")
                .containsEntry("DAO_VOTING_SERVICE_URL", "http://127.0.0.1:8130")
                .containsEntry("DAO_PUBLIC_URL", "http://localhost:8080")
                .containsEntry("DAO_MAIL_ENABLED", "false");

        FleetSettings settings = FleetSettings.of(folder, folder, PortPlan.FIXED).withMail(2525);

        assertThat(settings.variablesOf(ServiceName.NOTIFICATION_SERVICE))
                .containsEntry("DAO_MAIL_ENABLED", "true")
                .containsEntry("DAO_SMTP_HOST", "127.0.0.1")
                .containsEntry("DAO_MAIL_CONNECTIONS", "20")
                .containsEntry("DAO_MAIL_PER_MINUTE", "0")
                .containsEntry("DAO_SMTP_PORT", "2525");
        assertThat(settings.variablesOf(ServiceName.USER_SERVICE)).isEmpty();
    }

    @Test
    void allInstancesOfMediaServiceShareAFolder() {
        FleetSettings settings = FleetSettings.of(folder, folder, PortPlan.FIXED);

        assertThat(environment.variablesFor(ServiceName.MEDIA_SERVICE, MEDIA))
                .containsEntry("DAO_DB_USERNAME", "media_app")
                .containsEntry("DAO_USER_SERVICE_URL", "http://127.0.0.1:8110")
                .containsEntry("DAO_PROPOSAL_SERVICE_URL", "http://127.0.0.1:8120");
        assertThat(settings.variablesOf(ServiceName.MEDIA_SERVICE))
                .containsEntry("DAO_MEDIA_FOLDER", folder.resolve("media").toString());
        assertThat(settings.trainingImages("dev").variablesOf(ServiceName.MEDIA_SERVICE))
                .containsEntry("DAO_MEDIA_FOLDER", "/tmp/media");
    }

    @Test
    void theGatewayFindsLogoAndTextsInARelativeFolderToo() {
        FleetSettings settings =
                FleetSettings.of(folder, folder, PortPlan.FIXED).withBrandFolder("our/brand");

        assertThat(settings.variablesOf(ServiceName.GATEWAY))
                .containsEntry("DAO_BRAND_FOLDER", folder.resolve("our/brand").toString());
    }

    @Test
    void passkeysBelongToANameAndNotToAnIpAddress() {
        assertThat(environment.variablesFor(ServiceName.USER_SERVICE, USER))
                .containsEntry("DAO_PUBLIC_URL", "http://localhost:8080");
    }

    @Test
    void userServiceKnowsWhereTheOtherPartsOfAPersonsDataAre() {
        assertThat(environment.variablesFor(ServiceName.USER_SERVICE, USER))
                .containsEntry("DAO_PROPOSAL_SERVICE_URL", "http://127.0.0.1:8120")
                .containsEntry("DAO_VOTING_SERVICE_URL", "http://127.0.0.1:8130")
                .containsEntry("DAO_NOTIFICATION_SERVICE_URL", "http://127.0.0.1:8140")
                .containsEntry("DAO_MEDIA_SERVICE_URL", "http://127.0.0.1:8150");
    }

    @Test
    void onlyUserServiceCanOpenTheSigningKeys() {
        assertThat(environment.variablesFor(ServiceName.USER_SERVICE, USER))
                .containsKey("DAO_TOKENS_KEY_ENCRYPTION_KEY");
        assertThat(environment.variablesFor(ServiceName.VOTING_SERVICE, VOTING_1))
                .doesNotContainKey("DAO_TOKENS_KEY_ENCRYPTION_KEY");
    }

    @Test
    void theSendersOfWebhooksSignThemWithTheSameSecret() {
        Map<String, String> proposals =
                environment.variablesFor(ServiceName.PROPOSAL_SERVICE, PROPOSAL);

        assertThat(proposals).containsKey("DAO_PROPOSAL_WEBHOOK_SECRET");
        assertThat(environment.variablesFor(ServiceName.NOTIFICATION_SERVICE, NOTIFICATION))
                .containsEntry(
                        "DAO_PROPOSAL_WEBHOOK_SECRET",
                        proposals.get("DAO_PROPOSAL_WEBHOOK_SECRET"));
        assertThat(environment.variablesFor(ServiceName.USER_SERVICE, USER))
                .doesNotContainKey("DAO_PROPOSAL_WEBHOOK_SECRET");
    }
}
