package com.rechain.dao.test.fake;

import com.rechain.dao.test.backing.SharedBacking;
import com.rechain.dao.test.security.SigningKey;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Gives a service under test a fake of each other service, and fills in test fields of their types.
 * user-service sets the argument {@code users} to {@code real}, and gets no fake of itself.
 */
public final class FakeServices implements QuarkusTestResourceLifecycleManager {
    private static final Map<String, FakeService> RUNNING = new ConcurrentHashMap<>();

    private boolean fakesUsers;

    /** The fake of proposal-service, for fixtures that are beans and so get no field filled in. */
    public static FakeProposalService proposals() {
        return (FakeProposalService)
                Objects.requireNonNull(
                        RUNNING.get("DAO_PROPOSAL_SERVICE_URL"), "The fakes are not running");
    }

    @Override
    public void init(Map<String, String> arguments) {
        fakesUsers = !"real".equals(arguments.get("users"));
    }

    @Override
    public Map<String, String> start() {
        String secret = SharedBacking.get().secrets().value("internal");
        if (fakesUsers) {
            // Generate the key now, because a service times out if the key set is slow.
            SigningKey.trusted();
            RUNNING.put("DAO_USER_SERVICE_URL", new FakeUserService(secret));
        }
        RUNNING.put("DAO_PROPOSAL_SERVICE_URL", new FakeProposalService(secret));
        RUNNING.put("DAO_VOTING_SERVICE_URL", new FakeVotingService(secret));
        RUNNING.put("DAO_NOTIFICATION_SERVICE_URL", new FakeService("notifications", secret));
        RUNNING.put("DAO_MEDIA_SERVICE_URL", new FakeService("files", secret));
        return RUNNING.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, fake -> fake.getValue().url()));
    }

    @Override
    public void stop() {
        RUNNING.values().forEach(FakeService::close);
        RUNNING.clear();
    }

    /** Called before each test, which must not inherit the faults of the one before. */
    @Override
    public void inject(TestInjector injector) {
        for (FakeService fake : RUNNING.values()) {
            fake.clearFaults();
            injector.injectIntoFields(fake, field -> field.getType() == fake.getClass());
        }
    }
}
