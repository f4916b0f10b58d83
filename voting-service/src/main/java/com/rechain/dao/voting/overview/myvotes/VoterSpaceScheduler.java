package com.rechain.dao.voting.overview.myvotes;

import com.rechain.dao.platform.background.schedule.DueWork;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Records the voters of newly opened votes in {@link VoterSpaces}. Runs on every instance. */
@ApplicationScoped
public class VoterSpaceScheduler {
    private final VoterSpaces spaces;
    private final BooleanSupplier isDue;

    VoterSpaceScheduler(VoterSpaces spaces, DueWork work) {
        isDue = work.watch("voter spaces", _ -> List.of(VoterSpaces.anyNew()));
        this.spaces = spaces;
    }

    @Scheduled(
            identity = "add voters to their spaces",
            every = "${dao.electorate.every:1s}",
            concurrentExecution = ConcurrentExecution.SKIP)
    @RunOnVirtualThread
    void addNew() {
        if (isDue.getAsBoolean()) {
            spaces.addNew();
        }
    }
}
