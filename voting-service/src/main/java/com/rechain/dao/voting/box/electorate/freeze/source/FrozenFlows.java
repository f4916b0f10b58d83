package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.platform.domain.userservice.ElectorateApi.ElectoratePage;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Entry;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.voting.box.electorate.store.Voter;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The flows (amounts of delegated weight) of one vote. Combines them with the voters' own weights
 * into the entries of the electorate.
 */
public final class FrozenFlows {
    static final FrozenFlows NONE = new FrozenFlows(List.of());

    private final List<Flow> all;
    // Keyed by the id as text, which sorts like its bytes and so like the electorate.
    private final NavigableMap<String, List<Flow>> byTarget = new TreeMap<>();

    /** The flows must be sorted in {@link Flow#ORDER}. */
    public FrozenFlows(List<Flow> all) {
        this.all = all;
        all.forEach(flow ->
                byTarget.computeIfAbsent(flow.targetId().toString(), _ -> new ArrayList<>())
                        .add(flow));
    }

    public List<NumberedFlow> numbered() {
        return IntStream.range(0, all.size())
                .mapToObj(i -> new NumberedFlow(i, all.get(i), null))
                .toList();
    }

    /**
     * The entries for a page of own weights, with delegates without own weight merged in by id.
     *
     * @param after the cursor with which the page was read
     */
    public List<Voter> voters(ElectoratePage page, @Nullable UUID after) {
        NavigableMap<String, Voter> voters = new TreeMap<>();
        within(after, page.next())
                .forEach((id, _) -> voters.put(id, voter(UUID.fromString(id), BigInteger.ZERO)));
        for (Entry entry : page.entries()) {
            voters.put(
                    entry.userId().toString(),
                    voter(entry.userId(), new BigInteger(entry.weight())));
        }
        return List.copyOf(voters.values());
    }

    private NavigableMap<String, List<Flow>> within(@Nullable UUID after, @Nullable UUID last) {
        NavigableMap<String, List<Flow>> rest =
                after == null ? byTarget : byTarget.tailMap(after.toString(), false);
        return last == null ? rest : rest.headMap(last.toString(), true);
    }

    private Voter voter(UUID id, BigInteger own) {
        ReceivedFlows received = new ReceivedFlows();
        byTarget.getOrDefault(id.toString(), List.of()).forEach(received::add);
        return received.voter(id, own, null);
    }
}
